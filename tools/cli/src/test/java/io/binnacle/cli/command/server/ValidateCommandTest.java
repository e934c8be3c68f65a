package io.binnacle.cli.command.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Checkout;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the files of these tests, a comment such as `# error: TEXT` marks the line of each problem.
class ValidateCommandTest {
  private static final Pattern MARK = Pattern.compile("# (error|warning|unchecked): ([^#]+)");

  @TempDir Path folder;

  private static Path resource(String name) {
    return Checkout.resolve("tools/cli/src/test/resources/io/binnacle/cli/command/server/validate")
        .resolve(name);
  }

  private CommandRun validate(Object... arguments) {
    return CommandRun.of(
        folder,
        Stream.concat(Stream.of("validate"), Stream.of(arguments).map(String::valueOf))
            .toArray(String[]::new));
  }

  private static void assertMarkedProblems(CommandRun run, Path... files) throws Exception {
    int marks = 0;
    for (Path file : files) {
      List<String> lines = Files.readAllLines(file);
      for (int i = 0; i < lines.size(); i++) {
        for (Matcher mark = MARK.matcher(lines.get(i)); mark.find(); marks++) {
          String start = file + ":" + (i + 1) + ": " + mark.group(1) + ": ";
          assertThat(run.out())
              .as(run.err())
              .containsPattern(Pattern.quote(start) + ".*" + Pattern.quote(mark.group(2).strip()));
        }
      }
    }
    assertThat(run.out()).hasLineCount(marks + 1);
  }

  @ParameterizedTest
  @CsvSource({
    "fields.yaml,1",
    "admission.yaml,1",
    "uninstallable.yaml,1",
    "dependents.yaml,1",
    "incomplete.yaml,3"
  })
  void reportsEveryProblemAtItsLine(String name, int status) throws Exception {
    CommandRun run = validate(resource(name));

    assertMarkedProblems(run, resource(name));
    assertThat(run.status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "new.yaml,old.yaml",
    "after-export.yaml,exported.yaml",
    "quota-new.yaml,quota-old.yaml"
  })
  void anUpgradeStartsFromTheOldObjects(String next, String old) throws Exception {
    assertMarkedProblems(
        validate(resource(next), "--from", resource(old)), resource(next), resource(old));
  }

  @Test
  void quotasCountOnlyIfTheirPluginIsEnabled() {
    CommandRun run =
        validate(
            resource("quota-new.yaml"),
            "--from",
            resource("quota-old.yaml"),
            "--disable-admission-plugins=ResourceQuota");

    assertThat(run.out()).startsWith("valid").hasLineCount(1);
  }

  @Test
  void anExportIsValidWithoutWhatItsClusterHasAdded() {
    assertThat(validate(resource("exported.yaml")).out()).startsWith("valid").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({
    "--output=text, 3, incomplete",
    "--allow-incomplete, 0, incomplete",
    "--skip-kind=site, 0, valid",
    "--skip-kind=Site.example.org, 3, incomplete"
  })
  void anObjectWithoutAVerdictHasItsOwnExitCode(String flag, int status, String verdict)
      throws Exception {
    String site = "{apiVersion: example.com/v1, kind: Site, metadata: {name: a}}";

    CommandRun run = validate(Files.writeString(folder.resolve("a.yaml"), site), flag);

    assertThat(run.status()).isEqualTo(status);
    assertThat(run.out().lines().toList().getLast()).startsWith(verdict + " for Kubernetes");
  }

  @ParameterizedTest
  @CsvSource({
    "300000, 1536Ki, 0, kubectl apply --server-side",
    "2000000, 1536Ki, 1, request is too large",
    "2000000, 3Mi, 0, kubectl apply --server-side"
  })
  void aLargeObjectFailsWithSomeOrAllClients(int size, String limit, int status, String message)
      throws Exception {
    String pod =
        "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a, args: [%s]}]}}"
            .formatted("x".repeat(size));

    CommandRun run =
        validate(Files.writeString(folder.resolve("a.yaml"), pod), "--max-object-size", limit);

    assertThat(run.out()).contains(message);
    assertThat(run.status()).isEqualTo(status);
  }

  @Test
  void callsNoBackend() throws Exception {
    try (ServerSocketChannel backend = ServerSocketChannel.open()) {
      backend
          .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
          .configureBlocking(false);
      String text =
          Files.readString(resource("backends.yaml"))
              .replace("PORT", Integer.toString(backend.socket().getLocalPort()));
      Path file = Files.writeString(folder.resolve("a.yaml"), text);

      assertMarkedProblems(validate(file, "--from", file), file);
      assertThat(backend.accept()).isNull();
    }
  }

  @Test
  void aBrokenFileDoesNotHideTheOthers() throws Exception {
    Path a = Files.writeString(folder.resolve("a.yaml"), "\n# é", StandardCharsets.ISO_8859_1);
    Path b = Files.writeString(folder.resolve("b.yaml"), "\na: b: c");
    Path c =
        Files.writeString(
            folder.resolve("c.yaml"), "{apiVersion: v1, kind: Secret, metadata: {name: a}, x: 1}");

    assertThat(validate(a, b, "-n", "kube-system", c).out())
        .containsSubsequence(
            a + ":2: error: is not UTF-8",
            b + ":2: error: ",
            c + ":1: error: Secret \"kube-system/a\": unknown field \"x\"")
        .endsWith(": 1 object, 3 errors, 0 warnings, 0 unchecked\n");
  }

  @Test
  void jsonHasTheTemplateAndTheAffectedVersions() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("a.yaml"),
            """
            ---
            # Source: web/templates/binding.yaml
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: a}
            spec: {policyName: a}
            """);

    CommandRun run = validate(file, "--kubernetes-version=1.35,1.36", "-o", "json");

    ObjectValue result = (ObjectValue) YamlReader.parse(run.out()).value();
    assertThat(result.get("valid")).contains(Value.of(false));
    assertThat(result.objects("problems")).hasSize(1);
    ObjectValue problem = result.objects("problems").getFirst();
    assertThat(problem.integer("line")).contains(3L);
    assertThat(problem.text("template")).contains("web/templates/binding.yaml");
    assertThat(problem.items("kubernetesVersions")).containsExactly(Value.of("1.35"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-o json | PATH",
        "DIR/missing.yaml | cannot read the manifests",
        "DIR | found no objects",
        "FILE /dev/null | did the command that writes it fail?",
        "- --from - | only once",
        "FILE --from= | --from: must not be empty",
        "FILE --skip-file [a | is not a glob",
        "FILE --manifests FILE | has no effect here",
        "FILE --kubernetes-version 1.20 | is not served",
      })
  void misuseExitsWith2(String line, String message) throws Exception {
    String file = resource("new.yaml").toString();
    CommandRun run =
        validate(
            Stream.of(line.split(" ", -1))
                .map(word -> word.equals("FILE") ? file : word.replace("DIR", folder.toString()))
                .toArray());

    assertThat(run.err()).contains(message);
    assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
  }

  @Test
  void aFileNameInAFailureCannotControlTheTerminal() throws Exception {
    Files.createSymbolicLink(folder.resolve("a\033[2J.yaml"), folder.resolve("missing"));

    assertThat(validate(folder).err()).contains("a\\u001b[2J.yaml: cannot read");
  }

  @ParameterizedTest
  @ValueSource(strings = {"key%s: []", "invalid key %s: a"})
  void aCheckReportsAtMostAHundredErrorsOfAnObject(String entry) throws Exception {
    List<String> entries = IntStream.range(0, 200).mapToObj(entry::formatted).toList();
    String text =
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {%s}}"
            .formatted(String.join(", ", entries));

    assertThat(validate(Files.writeString(folder.resolve("a.yaml"), text)).out())
        .contains("1 object, 100 errors");
  }
}
