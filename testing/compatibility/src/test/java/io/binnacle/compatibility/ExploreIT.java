package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.gson.Gson;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/// `binnacle explore` with an operator that has a bug of each class, and with the guide's example.
@Tag(Tier.FULL)
class ExploreIT {
  private static final String EXPLORE = "binnacle explore --manifests crd.yaml ";

  @TempDir private Path directory;
  private final Map<String, String> variables = new HashMap<>(EnvtestIT.VARIABLES);

  @BeforeEach
  void install() throws Exception {
    copy("testing/compatibility/go/newest/plantedbugs", directory);
    Path programs =
        GoProgram.linkAll(List.of(GoProgram.PLANTED_BUGS, GoProgram.KUBECTL), directory);
    List<String> java = IsolatedScript.binnacleCommand();
    script("programs/binnacle", "exec '" + String.join("' '", java) + "' \"$@\"");
    variables.put("PATH", programs + File.pathSeparator + System.getenv("PATH"));
  }

  private record Bug(String name, String flags, String title) {}

  /// The runs mostly wait, so several go at once.
  @Test
  void findsABugOfEachClass() {
    List<Bug> bugs =
        List.of(
            new Bug(
                "finalizer-first",
                "--faults kill --step pages-0.yaml delete:pages-0.yaml",
                "ConfigMap kube-public/web is left behind"),
            new Bug(
                "finalizer-last",
                "--faults crash --step pages-0.yaml delete:pages-0.yaml",
                "ConfigMap kube-public/web is left behind"),
            new Bug(
                "error-means-missing",
                "--faults read --step pages-0.yaml pages-1.yaml",
                "Secret default/web-* is duplicated"),
            new Bug(
                "trusts-cache",
                "--faults lag --step pages-0.yaml",
                "Secret default/web-* is duplicated"),
            new Bug(
                "creates-once",
                "--faults lost --step pages-0.yaml",
                "Service default/web is missing"),
            new Bug(
                "expects-every-change",
                "--faults miss --step pages-2.yaml pages-1.yaml pages-0.yaml",
                "ConfigMap default/web-1 is left behind"),
            new Bug(
                "drops-error",
                "--faults refuse --step pages-0.yaml",
                "Site default/web differs in status"));
    assertThat(bugs.stream().gather(Gatherers.mapConcurrent(3, this::explore)).toList())
        .zipSatisfy(
            bugs,
            (output, bug) ->
                assertThat(output).containsPattern("Finding \\d: " + Pattern.quote(bug.title())));
  }

  private String explore(Bug bug) {
    return assertDoesNotThrow(
        () -> run(1, EXPLORE + bug.flags() + " --recovery 2s -- plantedbugs -bug " + bug.name()));
  }

  @Test
  void findsNothingOnceTheBugsAreFixed() throws Exception {
    run(
        0,
        EXPLORE
            + "--step pages-2.yaml pages-1.yaml pages-0.yaml delete:pages-0.yaml --strict"
            + " --json out.json -- plantedbugs");

    assertThat(json().trials())
        .filteredOn(trial -> trial.result().equals("passed"))
        .map(Report.Trial::fault)
        .contains(
            "down:2",
            "miss:2",
            "lag:secrets",
            "crash:1:create:Secret/default/web-*:1",
            "kill:4:finalize:Site/default/web:1",
            "lost:1:create:Secret/default/web-*:1",
            "refuse:1:status:Site/default/web:1");
  }

  @Test
  void findsAnExtraDeletionInPlaceOfAContainerAndReplaysIt() throws Exception {
    script("grow.sh", "kubectl patch site web --type merge -p '{\"spec\": {\"pages\": 1}}'");
    String output =
        run(
            1,
            EXPLORE
                + "--manifests operator.yaml --as deployment/operator -n kube-system --append-args"
                + " --step pages-0.yaml --step run:grow.sh --faults down --recovery 1s --json"
                + " out.json --junit out.xml -- plantedbugs");

    String title = "Secret default/web-* is deleted unnecessarily";
    assertThat(output)
        .contains(
            title,
            "The operator was not running during step 2 (run grow.sh).",
            "not selected by --faults");
    Document xml =
        DocumentBuilderFactory.newDefaultInstance()
            .newDocumentBuilder()
            .parse(directory.resolve("out.xml").toFile());
    assertThat(xml.getDocumentElement().getAttribute("failures")).isEqualTo("1");
    assertThat(xml.getElementsByTagName("failure").item(0).getTextContent()).contains(title);

    String replay = json().findings().getFirst().replay();
    assertThat(run(1, replay.replace(" -- ", " --keep=kept -- ")))
        .contains(title, "Kept the cluster in");
    assertThat(directory.resolve("kept/objects.yaml")).content().contains("kind: Site");
    assertThat(directory.resolve("kept/operator.log")).content().contains("Starting workers");
  }

  /// The port opens after the settle time, and all operators have the same one.
  @Test
  void waitsForTheWebhookOfAChartAndKeepsItWhileTheOperatorIsDown() throws Exception {
    String output =
        run(
            0,
            EXPLORE
                + "--manifests chart.yaml --as deployment/operator -n system --step pages-0.yaml"
                + " --faults down,lost --network own --strict --json out.json -- plantedbugs"
                + " -webhook-delay 4s");

    assertThat(output).doesNotContain("repeating", "in use");
    assertThat(json().trials()).contains(new Report.Trial("down:1", "passed"));
  }

  @Test
  void anOperatorThatNeedsTheHostNetworkGetsIt() throws Exception {
    try (ServerSocket database = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      script(
          "operator.sh",
          "bash -c ': < /dev/tcp/127.0.0.1/%s' && exec plantedbugs"
              .formatted(database.getLocalPort()));
      String command = EXPLORE + "--step pages-0.yaml --settle 1s --faults down ";

      assertThat(run(2, command + "--network own -- ./operator.sh")).contains("Connection refused");
      assertThat(run(0, command + "-- ./operator.sh"))
          .contains("trying again in this machine's network", "1 at a time", "1 passed");
    }
  }

  /// The script breaks in the second run without faults, and in all attempts at the first fault.
  @Test
  void repeatsABrokenRunAndSaysWhatRemainsUntried() throws Exception {
    script("flaky.sh", "echo >> runs; case $(wc -l < runs) in 2 | 5 | 6 | 7) exit 1; esac");

    assertThat(
            run(
                3,
                EXPLORE
                    + "--step run:flaky.sh pages-0.yaml --settle 1s --faults lost --parallel 1"
                    + " --strict -- plantedbugs"))
        .contains("repeating a run without faults", "repeating a run that broke before it")
        .endsWith("Incomplete: 1 fault was not tried.\n");
  }

  @Test
  void reportsAnOperatorThatDoesNotSettle() throws Exception {
    assertThat(
            run(
                1,
                EXPLORE
                    + "--step pages-0.yaml --recovery 1s --replay"
                    + " lost:1:create:Service/default/web:1 -- plantedbugs -bug counts-retries"))
        .contains("Site default/web does not settle", "(status.retries)");
  }

  @Test
  void waitsForASlowRetry() throws Exception {
    assertThat(
            run(
                0,
                EXPLORE
                    + "--step pages-0.yaml --replay refuse:1:create:Service/default/web:1 --"
                    + " plantedbugs -backoff 8s"))
        .contains("No findings. Faults: 1 passed.");
  }

  /// A restarted operator skips the pause, so its result is ahead of that without faults.
  @Test
  void aPauseLongerThanTheSettleTimeIsNoFinding() throws Exception {
    assertThat(
            run(
                0,
                EXPLORE
                    + "--step pages-0.yaml --faults kill --recovery 15s -- plantedbugs"
                    + " -warm-up 7s"))
        .containsPattern("No findings. Faults: \\d passed");
  }

  /// The first three runs agree by chance, and the runs that challenge them show another result.
  @Test
  void aDifferenceThatAlsoOccursWithoutFaultsIsNoSuspicion() throws Exception {
    script(
        "programs/varying",
        "echo >> starts; [ $(wc -l < starts) -gt 3 ] || set -- -warm-up 1h; exec plantedbugs \"$@\"");

    assertThat(run(0, EXPLORE + "--step pages-0.yaml --faults down --recovery 1s -- varying"))
        .contains("differs in status.ready", "No findings. Faults: 1 passed");
  }

  @Test
  void exitsWith2IfTheScenarioCannotRun() throws Exception {
    assertThat(run(2, EXPLORE + "--step pages-0.yaml -- sh -c 'echo broken; exit 3'"))
        .contains("  broken", "the operator exited with code 3");
    assertThat(run(2, EXPLORE + "--step delete:pages-0.yaml -- plantedbugs"))
        .contains("step 1 (delete pages-0.yaml) failed", "not found");
    assertThat(
            run(
                2,
                EXPLORE
                    + "--step pages-0.yaml --step-timeout 1s --settle 1s --network own --"
                    + " plantedbugs -bug counts-always"))
        .contains("does not settle without faults", "(status.retries)");
  }

  @Test
  void leavesNoProcessEvenIfItIsKilled() throws Exception {
    // The child ignores SIGTERM, and has lost its parent.
    script(
        "operator.sh",
        "trap '' TERM; (sleep 600 & echo $! > pids); echo $$ >> pids; kill -9 $PPID; exec sleep"
            + " 600");
    run(137, EXPLORE + "--step pages-0.yaml -- ./operator.sh");

    List<String> pids = Files.readAllLines(directory.resolve("pids"));
    assertThat(pids).hasSize(2);
    for (String pid : pids) {
      // A zombie has no command.
      Polling.eventually(
          () ->
              ProcessHandle.of(Long.parseLong(pid))
                  .flatMap(process -> process.info().command())
                  .isEmpty());
    }
  }

  @Test
  void theGuideFindsAndFixesItsBug() throws Exception {
    Path example = Files.createDirectories(directory.resolve("find-bugs"));
    copy("examples/find-bugs", example);
    assertThat(run(1, block("cd find-bugs")))
        .contains(
            block("Finding 1")
                .lines()
                .filter(line -> line.startsWith("Finding") || line.contains("binnacle explore"))
                .toList());

    List<String> fix = block("-job.GenerateName").lines().map(line -> line.substring(1)).toList();
    Path source = example.resolve("main.go");
    Files.writeString(source, Files.readString(source).replace(fix.get(0), fix.get(1)));
    assertThat(run(0, block("cd find-bugs")))
        .containsPattern("No findings. Faults: \\d+ passed.\n");
  }

  private static String block(String part) throws IOException {
    return MarkdownPage.read(Checkout.resolve("docs/guides/find-bugs.md")).blocks().stream()
        .map(MarkdownPage.CodeBlock::text)
        .filter(text -> text.contains(part))
        .findFirst()
        .orElseThrow();
  }

  private static void copy(String source, Path target) throws IOException {
    try (Stream<Path> files = Files.list(Checkout.resolve(source))) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    }
  }

  private void script(String name, String line) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(directory.resolve(name), "#!/bin/sh\n" + line + "\n"),
        PosixFilePermissions.fromString("rwx------"));
  }

  private record Report(List<Finding> findings, List<Trial> trials) {
    record Finding(String replay) {}

    record Trial(String fault, String result) {}
  }

  private Report json() throws IOException {
    return new Gson().fromJson(Files.readString(directory.resolve("out.json")), Report.class);
  }

  private String run(int status, String commands) throws IOException, InterruptedException {
    ProcessResult result =
        ProcessResult.of(
            List.of("sh", "-ec", commands), directory, variables, "", Duration.ofMinutes(16));
    String output = result.err() + result.out();
    assertThat(result.status()).as("%s%n%s", commands, output).isEqualTo(status);
    return output;
  }
}
