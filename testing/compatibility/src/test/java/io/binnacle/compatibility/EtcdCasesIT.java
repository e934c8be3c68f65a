package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.FreshStores;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// etcd's own integration cases of its client and its API, as their authors wrote them, but for
/// those of `etcd-cases.txt`. Each cluster of a case is a fresh store. `-Donly` is a pattern for
/// their names.
@Tag(Tier.LONG)
@Tag(Suite.ETCD)
class EtcdCasesIT {
  @TempDir Path folder;

  @ParameterizedTest
  @Arrangements(usual = "raft-mapdb")
  void everyCasePasses(Arrangement arrangement) throws Exception {
    List<String> leftOut =
        KubectlTest.resource("etcd-cases.txt")
            .lines()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    List<EtcdCases.Case> all = new EtcdCases().build();
    assertThat(leftOut).allMatch(names -> all.stream().anyMatch(one -> one.name().matches(names)));
    List<EtcdCases.Case> chosen =
        all.stream()
            .filter(one -> leftOut.stream().noneMatch(one.name()::matches))
            .filter(one -> TestRun.current().includes(one.name()))
            .toList();
    assertThat(chosen).isNotEmpty();

    int port = ReservedPorts.next();
    List<String> command = FreshStores.command(port, arrangement.store());
    try (Background stores = Background.start(command, folder, JarServer.WITHOUT_CONTROLLERS)) {
      stores.awaitOutput(FreshStores.READY);
      List<String> failed = failing(chosen, port);
      IO.println("%d of %d cases run, %d fail".formatted(chosen.size(), all.size(), failed.size()));
      Files.writeString(outputOf("stores"), stores.printed());
      assertThat(failed).as("cases that fail; see %s", outputOf("NAME")).isEmpty();
    }
  }

  private static List<String> failing(List<EtcdCases.Case> cases, int port) throws Exception {
    List<String> failed = new ArrayList<>();
    // One at a time: some give the server a second for what takes most of one.
    for (EtcdCases.Case one : cases) {
      if (!passes(one, port)) {
        failed.add(one.name());
      }
    }
    return failed;
  }

  /// In a process of its own: a case that panics takes no other along.
  private static boolean passes(EtcdCases.Case one, int port) throws Exception {
    List<String> command =
        List.of(
            one.program().toString(),
            "-test.v",
            "-test.timeout=2m",
            "-test.run=^" + one.name() + "$");
    // After a garbage collection, Go cleans up its cache of TLS certificates in a goroutine that
    // etcd's tests would report as leaked.
    Map<String, String> environment =
        Map.of("STORES", "127.0.0.1:" + port, "GOGC", "off", "GOMEMLIMIT", "1GiB");
    ProcessResult ended =
        ProcessResult.of(command, one.folder(), environment, "", Duration.ofMinutes(3));
    Files.writeString(outputOf(one.name()), ended.out() + ended.err());
    return ended.status() == 0 && ended.out().contains("--- PASS: " + one.name() + " ");
  }

  private static Path outputOf(String name) {
    return ModulePaths.GO_PROGRAMS.resolve("etcd-tests/" + name + ".txt");
  }
}
