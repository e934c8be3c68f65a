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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Replays the requests in `testing/compatibility/golden` and compares the responses with those
/// recorded from kube-apiserver. Needs Python 3 with PyYAML.
@Tag(Tier.FULL)
@Tag(Suite.CLIENTS)
class GoldenIT {
  private static final Path GOLDEN = Checkout.resolve("testing/compatibility/golden");

  private static final Pattern RESULT = Pattern.compile("[1-9]\\d* passed, \\d+ failed");

  private static final Pattern FAILURE = Pattern.compile("^FAIL \\S+: (.*)$", Pattern.MULTILINE);

  @TempDir Path folder;

  /// `discovery` is first, because it lists objects of kinds that the other cases create.
  private static final List<String> FILES =
      List.of(
          "discovery",
          "protocol",
          "apply",
          "lifecycle",
          "strict",
          "tables",
          "validation",
          "updates",
          "subresources",
          "reviews",
          "messages");

  /// kube-apiserver compares the bytes of `data`: blanks in the body that created the object make
  /// every later patch, also one of a label, a change of an immutable field.
  private static final String INTENDED_DIFFERENCE =
      "controllerrevision: create, read, label, list, delete";

  /// The version of the cases in [#GOLDEN]. Each other one has a directory with those that differ.
  private static final KubernetesRelease RECORDED = KubernetesRelease.of("1.36");

  static final List<KubernetesRelease> OTHER_RELEASES =
      KubernetesRelease.ALL.stream().filter(each -> each != KubernetesRelease.DEFAULT).toList();

  @ParameterizedTest
  @Arrangements(usual = "raft-mapdb", external = true)
  void matchesRecordedKubeApiserverResponses(Arrangement arrangement) throws Exception {
    String version = TestRun.current().kubernetes().orElse(KubernetesRelease.DEFAULT.toString());
    replay(arrangement, version, List.of(GOLDEN, GOLDEN.resolve(version)));
  }

  /// To save time, a version gets only the cases in which it differs, except in the long tier.
  @ParameterizedTest
  @FieldSource("OTHER_RELEASES")
  void matchesRecordedResponsesOfOtherVersions(KubernetesRelease release) throws Exception {
    Path differing = GOLDEN.resolve(release.toString());
    boolean isComplete = release == RECORDED || TestRun.current().isLong();

    replay(
        Arrangement.alone("memory"),
        release.toString(),
        isComplete ? List.of(GOLDEN, differing) : List.of(differing));
  }

  private void replay(Arrangement arrangement, String version, List<Path> sources)
      throws Exception {
    Path report = folder.resolve("report.txt");
    try (Served server = arrangement.start(folder, "--kubernetes-version=" + version)) {
      List<String> arguments =
          new ArrayList<>(
              List.of("--kubeconfig=" + server.kubeconfig(), "--kubernetes=" + version));
      if (KubernetesRelease.of(version).minorsAfter(RECORDED) < 0) {
        // Older versions have the descriptions of 1.36 in Tables, as in OpenAPI.
        arguments.add("--ignore=description");
      }
      for (String name : FILES) {
        arguments.add(cases(name + ".jsonl", sources, server).toString());
      }
      Process replay = startReplay(arguments, report);
      try {
        assertThat(replay.waitFor(15, TimeUnit.MINUTES)).as("the replay ends").isTrue();
      } finally {
        replay.destroy();
      }
    }
    String text = Files.readString(report);
    assertThat(text).containsPattern(RESULT);
    assertThat(FAILURE.matcher(text).results().map(failure -> failure.group(1)))
        .as("cases of Kubernetes %s that fail on %s:%n%s", version, arrangement, text)
        .filteredOn(name -> !name.equals(INTENDED_DIFFERENCE))
        .filteredOn(name -> !ofOnePort(arrangement).containsKey(name))
        .isEmpty();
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

  /// Joins the files of a name in the directories. A case replaces an earlier one with its name.
  private Path cases(String file, List<Path> sources, Served server) throws Exception {
    StringBuilder recorded = new StringBuilder();
    for (Path source : sources) {
      if (Files.exists(source.resolve(file))) {
        recorded.append(Files.readString(source.resolve(file)));
      }
    }
    return Files.writeString(folder.resolve(file), RecordedCases.of(recorded.toString(), server));
  }

  private static Process startReplay(List<String> arguments, Path report) {
    List<String> command =
        new ArrayList<>(List.of("python3", "-B", GOLDEN.resolve("replay.py").toString()));
    command.addAll(arguments);
    try {
      return new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(report.toFile())
          .start();
    } catch (IOException e) {
      throw new AssertionError(
          "cannot run python3. Install Python 3.15 or later, then run testing/build-tools/install-tools.",
          e);
    }
  }
}
