package io.binnacle.compatibility;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Programs that use etcd's JSON gateway.
@Tag(Tier.LONG)
@Tag(Suite.ETCD)
class JsonGatewayIT {
  @TempDir Path folder;

  @Test
  void etcd3gwWorks() throws Exception {
    List<String> command = new ArrayList<>(CaseProgram.ETCD_PYTHON.script("main.py"));
    try (EtcdEndpointServer server = EtcdEndpointServer.alone(folder, "--store-only")) {
      command.add(Integer.toString(server.endpoint().port()));
      command.add(server.endpoint().pki().toString());
      Cases.atLeast(5).pass(command, folder, Map.of());
    }
  }

  @Test
  void patroniFailsOverAfterTheStoreHasLostItsLeader() throws Exception {
    try (StoreCluster store = StoreCluster.ready(folder);
        Patroni first = Patroni.start(folder.resolve("first"), store.endpoints())) {
      first.awaitResult("create table kept as select 1 as n", "SELECT 1");
      try (Patroni second = Patroni.start(folder.resolve("second"), store.endpoints())) {
        second.awaitResult("select n, pg_is_in_recovery() from kept", "1|t");
        second.process().awaitOutput("a secondary, and following a leader (first)");

        store.leader().kill();
        first.awaitResult("insert into kept values (2)", "INSERT 0 1");
        second.awaitResult("select sum(n), pg_is_in_recovery() from kept", "3|t");

        first.kill();
        second.awaitResult("insert into kept values (4)", "INSERT 0 1");
        second.awaitResult("select sum(n), pg_is_in_recovery() from kept", "7|f");
        second.process().awaitOutput("I am (second), the leader with the lock");
      }
    }
  }
}
