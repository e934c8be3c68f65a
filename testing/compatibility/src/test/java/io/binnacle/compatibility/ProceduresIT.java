package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.MarkdownPage.CodeBlock;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the code blocks of `docs/` against the built jar, following the scripts in `procedures`.
class ProceduresIT {
  private static final Duration WITHIN = Duration.ofMinutes(10);
  private static final String QUICK_START = "-quick-start";

  @Tag(Tier.FULL)
  @ParameterizedTest
  @MethodSource("quickStarts")
  void theQuickStartWorks(String script, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    run(script, folder, List.of(GoProgram.HELM, GoProgram.OPERATOR));
  }

  @Tag(Tier.FULL)
  @Test
  void localProgramsReplaceContainers(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    requireTools("nsenter", "python3");
    run("local-programs", folder, List.of());
  }

  /// `-Donly` is a pattern for the names of the scripts.
  @Tag(Tier.LONG)
  @Tag(Suite.DOCS)
  @ParameterizedTest
  @MethodSource("selectedScripts")
  void theScriptSucceeds(String script, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    requireTools("jq", "openssl", "prometheus");
    run(
        script,
        folder,
        List.of(
            GoProgram.ETCDCTL,
            GoProgram.ETCDUTL,
            GoProgram.RCLONE,
            GoProgram.HELM,
            GoProgram.OPERATOR));
  }

  static Stream<String> quickStarts() throws IOException {
    return scriptNames().filter(name -> name.endsWith(QUICK_START));
  }

  static Stream<String> selectedScripts() throws IOException {
    return scriptNames().filter(TestRun.current()::includes);
  }

  static List<Path> scripts() throws IOException {
    try (Stream<Path> files = Files.list(procedures().resolve("scripts"))) {
      return files.sorted().toList();
    }
  }

  private static Stream<String> scriptNames() throws IOException {
    return scripts().stream().map(script -> script.getFileName().toString().replace(".sh", ""));
  }

  private static void run(String script, Path folder, List<GoProgram> programs) throws Exception {
    requireTools("unshare", "ip", "bash", "curl");
    for (MarkdownPage page : MarkdownPage.documentation()) {
      Path directory = Files.createDirectories(folder.resolve("blocks").resolve(page.name()));
      List<CodeBlock> blocks = page.blocks();
      for (int i = 0; i < blocks.size(); i++) {
        Files.writeString(directory.resolve("%04d".formatted(i)), blocks.get(i).text());
      }
    }
    Path file = procedures().resolve("scripts").resolve(script + ".sh");
    ProcessResult result =
        new IsolatedScript(procedures().resolve("harness.sh"), environment(folder, programs))
            .run(List.of(file.toString()), folder, WITHIN);
    assertThat(result.status()).as("in %s:%n%s%s", folder, result.out(), result.err()).isZero();
  }

  private static void requireTools(String... tools) {
    Stream.of(tools).forEach(tool -> new Tool(tool, "the documented procedures").require());
  }

  private static Map<String, String> environment(Path folder, List<GoProgram> programs)
      throws Exception {
    List<String> path =
        List.of(
            procedures().resolve("bin").toString(),
            GoProgram.linkAll(programs, folder).toString(),
            System.getenv("PATH"));
    List<String> java = JarServer.command();
    return Map.of(
        "PATH", String.join(File.pathSeparator, path),
        "HOME", folder.toString(),
        "DOCS", Checkout.resolve("docs").toString(),
        "KUBECTL", GoProgram.KUBECTL.path().toString(),
        "JAVA", java.getFirst(),
        "JAR", java.getLast(),
        "JAVA_OPTIONS", String.join(" ", IsolatedScript.jvmOptions()),
        "BINNACLE_FAST_START", "false");
  }

  private static Path procedures() {
    return ModulePaths.SOURCES.resolve("procedures");
  }
}
