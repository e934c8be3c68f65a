package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// Replays the requests in `testing/compatibility/golden` and compares the responses with those
/// recorded from kube-apiserver. Needs Python 3 with PyYAML.
@Tag(Tier.FULL)
@Tag(Suite.CLIENTS)
class GoldenIT {
  private static final Path GOLDEN = Checkout.resolve("testing/compatibility/golden");

  private static final Pattern RESULT = Pattern.compile("(\\d+) passed, (\\d+) failed");

  private static final Pattern FAILURE = Pattern.compile("^FAIL \\S+: (.*)$", Pattern.MULTILINE);

  @TempDir Path folder;

  /// A file of cases and the share of them that must pass.
  ///
  /// @param open cases that do not pass yet and do not count, with what they wait for
  /// @param differs cases that shall not pass, with the reason
  record Goal(String file, double share, Map<String, String> open, Map<String, String> differs) {
    static Goal all(String file) {
      return new Goal(file, 1.0, Map.of(), Map.of());
    }
  }

  private static final List<Goal> GOALS =
      List.of(
          Goal.all("discovery"),
          Goal.all("protocol"),
          Goal.all("apply"),
          new Goal(
              "lifecycle",
              1.0,
              Map.of(),
              Map.of(
                  "controllerrevision: create, read, label, list, delete",
                  "kube-apiserver compares the bytes of `data`: blanks in the body that created it"
                      + " make every later patch, also one of a label, a change of an immutable"
                      + " field")),
          Goal.all("strict"),
          Goal.all("tables"),
          Goal.all("validation"),
          Goal.all("updates"),
          Goal.all("subresources"),
          Goal.all("reviews"));

  @ParameterizedTest
  @Arrangements(usual = "raft-mapdb", external = true)
  void answersAsKubeApiserverDid(Arrangement arrangement) throws Exception {
    replay(arrangement, TestRun.current().kubernetes().orElse("1.36"));
  }

  @Test
  void answersAsKubeApiserverOfTheLatestVersionDid() throws Exception {
    replay(Arrangement.alone("memory"), KubernetesRelease.LATEST.toString());
  }

  private void replay(Arrangement arrangement, String version) throws Exception {
    List<String> missed = new ArrayList<>();
    try (Served server = arrangement.start(folder, "--kubernetes-version=" + version)) {
      for (Goal goal : GOALS) {
        Path cases = cases(goal, version, server);
        Path report = folder.resolve(goal.file() + ".txt");
        Process replay = startReplay(server, cases, report);
        assertThat(replay.waitFor(5, TimeUnit.MINUTES)).as("%s ends", cases).isTrue();
        String text = Files.readString(report, StandardCharsets.UTF_8);
        Matcher result = RESULT.matcher(text);
        assertThat(result.find()).as(text).isTrue();
        List<String> failed = new ArrayList<>();
        Matcher failure = FAILURE.matcher(text);
        while (failure.find()) {
          failed.add(failure.group(1));
        }
        int passed = Integer.parseInt(result.group(1));
        System.err.printf(
            "golden %s on %s: %d passed, %d failed%n",
            goal.file(), arrangement, passed, failed.size());
        failed.removeAll(goal.open().keySet());
        failed.removeAll(goal.differs().keySet());
        failed.removeAll(ofOnePort(arrangement).keySet());
        if (passed < (passed + failed.size()) * goal.share()) {
          missed.add("%s on %s: %s".formatted(goal, arrangement, text));
        }
      }
    }
    assertThat(missed).isEmpty();
  }

  /// Cases that tell a server's port, with the reason: here each node has another one.
  private static Map<String, String> ofOnePort(Arrangement arrangement) {
    Map<String, String> cases = new LinkedHashMap<>();
    if (arrangement.nodes() > 1) {
      cases.put(
          "default cluster roles and bindings",
          "the Service `kubernetes` has the port of the node that made it");
    }
    if (arrangement.door() == Arrangement.Door.EACH_IN_TURN) {
      cases.put("/api", "each node tells its own address");
    }
    return cases;
  }

  /// A case replaces an earlier one with its name.
  private Path cases(Goal goal, String version, Served server) throws Exception {
    String recorded = Files.readString(GOLDEN.resolve(goal.file() + ".jsonl"));
    Path changed = GOLDEN.resolve(version).resolve(goal.file() + ".jsonl");
    if (Files.exists(changed)) {
      recorded += Files.readString(changed);
    }
    return Files.writeString(
        folder.resolve(goal.file() + ".jsonl"), RecordedCases.of(recorded, server));
  }

  private static Process startReplay(Served server, Path cases, Path report) {
    ProcessBuilder replay =
        new ProcessBuilder(
                "python3",
                "-B",
                GOLDEN.resolve("replay.py").toString(),
                "--kubeconfig",
                server.kubeconfig().toString(),
                cases.toString())
            .redirectErrorStream(true)
            .redirectOutput(report.toFile());
    try {
      return replay.start();
    } catch (IOException e) {
      throw new AssertionError(
          "cannot run python3. Install Python 3.10 or later, then run testing/build-tools/install-tools.",
          e);
    }
  }
}
