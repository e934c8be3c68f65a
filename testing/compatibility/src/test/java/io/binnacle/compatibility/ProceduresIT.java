package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the code blocks of `docs/` against the built jar, by the scripts in `procedures`. `-Donly`
/// is a pattern for the names of the scripts.
@Tag(Tier.LONG)
@Tag(Suite.DOCS)
class ProceduresIT {
  private static final Duration WITHIN = Duration.ofMinutes(10);

  private static final Pattern PAGE = Pattern.compile("page (\\S+)");
  private static final Pattern USE =
      Pattern.compile("(?:failing=\\d+ )?(?:run|save|sample) '([^']+)'.*");
  private static final Pattern LINK = Pattern.compile("\\(\\.\\./\\.\\./docs/([^)]+)\\)");
  private static final Pattern TEST_CLASS = Pattern.compile("`([A-Z]\\w+(?:Test|IT))`");

  static Stream<String> chosenScripts() throws IOException {
    return files(procedures().resolve("scripts"), ".sh").stream()
        .map(script -> script.getFileName().toString().replace(".sh", ""))
        .filter(TestRun.current()::includes);
  }

  @ParameterizedTest
  @MethodSource("chosenScripts")
  void theScriptSucceeds(String script, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    Stream.of("unshare", "ip", "bash", "curl", "jq", "openssl", "prometheus")
        .forEach(tool -> new Tool(tool, "the procedures of the docs").require());
    List<CodeBlock> blocks = blocks();
    for (int i = 0; i < blocks.size(); i++) {
      Path page = Files.createDirectories(folder.resolve("blocks").resolve(blocks.get(i).page()));
      Files.writeString(page.resolve("%04d".formatted(i)), blocks.get(i).text());
    }
    Path file = procedures().resolve("scripts").resolve(script + ".sh");
    ProcessResult ended =
        new IsolatedScript(procedures().resolve("harness.sh"), environment(folder))
            .run(List.of(file.toString()), folder, WITHIN);
    assertThat(ended.status()).as("in %s:%n%s%s", folder, ended.out(), ended.err()).isZero();
  }

  private static Map<String, String> environment(Path folder) throws Exception {
    Path programs = GoProgram.linkAll(List.of(GoProgram.ETCDCTL, GoProgram.ETCDUTL), folder);
    List<String> path =
        List.of(procedures().resolve("bin").toString(), programs.toString(), System.getenv("PATH"));
    List<String> java = JarServer.command();
    return Map.of(
        "PATH", String.join(File.pathSeparator, path),
        "HOME", folder.toString(),
        "DOCS", root().resolve("docs").toString(),
        "KUBECTL", GoProgram.KUBECTL.path().toString(),
        "JAVA", java.getFirst(),
        "JAR", java.getLast(),
        "JAVA_OPTIONS", String.join(" ", IsolatedScript.jvmOptions()),
        "BINNACLE_FAST_START", "false");
  }

  @Test
  void everyBlockIsInAScriptOrHasATestInTheMap() throws IOException {
    List<CodeBlock> blocks = blocks();
    List<CodeBlock> untested = new ArrayList<>(blocks);
    for (Path script : files(procedures().resolve("scripts"), ".sh")) {
      untested.removeAll(usedBy(script, blocks));
    }
    List<String> mapped = found(LINK, map());
    untested.removeIf(
        block ->
            mapped.contains(block.page() + ".md")
                || mapped.contains(block.page() + ".md#" + block.section()));
    assertThat(untested).as("blocks that procedures/README.md has no test for").isEmpty();
  }

  @Test
  void theTestsInTheMapExist() throws IOException {
    try (Stream<Path> files = Files.walk(root())) {
      assertThat(found(TEST_CLASS, map()))
          .isNotEmpty()
          .isSubsetOf(
              files
                  .map(file -> file.getFileName().toString())
                  .filter(name -> name.endsWith(".java"))
                  .map(name -> name.replace(".java", ""))
                  .toList());
    }
  }

  private static List<CodeBlock> usedBy(Path script, List<CodeBlock> blocks) throws IOException {
    List<CodeBlock> used = new ArrayList<>();
    List<CodeBlock> ofPage = List.of();
    for (String line : Files.readAllLines(script)) {
      Matcher page = PAGE.matcher(line);
      Matcher use = USE.matcher(line);
      if (page.matches()) {
        ofPage = blocks.stream().filter(block -> block.page().equals(page.group(1))).toList();
      } else if (use.matches()) {
        used.add(
            ofPage.stream()
                .filter(block -> block.text().contains(use.group(1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(script + ": no block for " + line)));
      }
    }
    return used;
  }

  private static List<String> found(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(each -> each.group(1)).toList();
  }

  private static String map() throws IOException {
    return Files.readString(procedures().resolve("README.md"));
  }

  private static List<CodeBlock> blocks() throws IOException {
    List<CodeBlock> blocks = new ArrayList<>();
    for (Path page : files(root().resolve("docs"), ".md")) {
      blocks.addAll(CodeBlock.of(page));
    }
    return blocks;
  }

  private static List<Path> files(Path folder, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  private static Path procedures() {
    return ModulePaths.SOURCES.resolve("procedures");
  }

  private static Path root() {
    return Checkout.root();
  }
}
