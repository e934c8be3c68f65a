package io.binnacle.compatibility;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The dashboard in Chromium, on a follower of three servers. The cases are in `page`.
@Tag(Tier.LONG)
@Tag(Suite.CLIENTS)
class PageIT {
  @Test
  void everyCasePasses(@TempDir Path directory) throws Exception {
    try (Served cluster =
        Arrangement.follower().start(directory, "--nodes=2", "--controllers=*", "--scheduler")) {
      List<String> arguments = new ArrayList<>(List.of(cluster.kubeconfig().toString()));
      arguments.addAll(JarServer.command());
      CaseProgram.PAGE.passes(new Cases(19, Duration.ofMinutes(15)), arguments);
    }
  }
}
