package io.binnacle.compatibility;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// jetcd. The cases are in `jetcd`, a program with a class path of its own: it needs a later Vert.x
/// than fabric8 has here.
@Tag(Tier.FULL)
class JetcdIT {
  @TempDir Path folder;

  @ParameterizedTest
  @Arrangements(usual = "raft-mapdb")
  void everyCasePasses(Arrangement arrangement) throws Exception {
    try (EtcdEndpointServer server =
        EtcdEndpointServer.alone(folder, "--store-only", "--store", arrangement.store())) {
      List<String> command = new ArrayList<>(JarServer.SHORT_LIVED);
      command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.add("-cp");
      command.add(ModulePaths.CLIENTS.resolve("jetcd") + "/*");
      command.add(ModulePaths.SOURCES + "/jetcd/Cases.java");
      command.addAll(List.of(server.endpoint().url(), server.endpoint().pki().toString()));
      Cases.atLeast(10).pass(command, folder, Map.of());
    }
  }
}
