package io.binnacle.compatibility;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// Sends requests about definitions and custom resources, and compares the responses with those
/// recorded from kube-apiserver 1.36. Both are in the tables of `custom-resources`, whose README
/// explains them.
@Tag(Tier.FULL)
@Tag(Suite.CLIENTS)
class CustomResourcesIT {
  @TempDir Path folder;

  @ParameterizedTest
  @Arrangements(usual = "memory", external = true)
  void respondsAsKubeApiserverDoes(Arrangement arrangement) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(GoProgram.RESPONSES.path().toString());
    command.addAll(tables());
    try (Served server = arrangement.start(folder, "--kubernetes-version=1.36")) {
      Cases.atLeast(420)
          .pass(command, folder, Map.of("KUBECONFIG", server.kubeconfig().toString()));
    }
  }

  private static List<String> tables() throws Exception {
    URI readme =
        Objects.requireNonNull(CustomResourcesIT.class.getResource("custom-resources/README.md"))
            .toURI();
    try (Stream<Path> files = Files.list(Path.of(readme).resolveSibling(""))) {
      return files.map(Path::toString).filter(name -> name.endsWith(".yaml")).sorted().toList();
    }
  }
}
