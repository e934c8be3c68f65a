package io.binnacle.compatibility;

import java.util.Map;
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

/// The dashboard in Chromium. The cases are in `page`.
class PageIT {
  /// Cases that need only one server, and between them read, watch and write.
  private static final List<String> MAIN_CASES =
      List.of(
          "the cause of a Pending Pod is one click from the overview",
          "a list has the columns of kubectl, filters and live updates",
          "the graph leads from a Deployment to its nodes",
          "the values of a Secret are hidden until asked for",
          "text from objects stays text",
          "binnacle ui serves one browser");

  @TempDir private Path directory;

  @Test
  @Tag(Tier.FULL)
  void theMainCasesPassOnOneServer() throws Exception {
    run(Arrangement.alone("memory"), MAIN_CASES.size(), String.join("|", MAIN_CASES));
  }

  @Test
  @Tag(Tier.LONG)
  @Tag(Suite.CLIENTS)
  void everyCasePassesOnAFollowerOfThree() throws Exception {
    run(Arrangement.follower(), 19, "");
  }

  /// @param only a regular expression that selects cases by name
  private void run(Arrangement servers, int fewest, String only) throws Exception {
    Map<String, String> variables =
        Map.of("KUBECTL", GoProgram.KUBECTL.path().toString(), "ONLY", only);
    try (Served cluster = servers.start(directory, "--nodes=2", "--controllers=*", "--scheduler")) {
      List<String> arguments = new ArrayList<>(List.of(cluster.kubeconfig().toString()));
      arguments.addAll(JarServer.command());
      CaseProgram.PAGE.passes(new Cases(fewest, Duration.ofMinutes(15)), arguments, variables);
    }
  }
}
