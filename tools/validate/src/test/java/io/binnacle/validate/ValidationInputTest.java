package io.binnacle.validate;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.manifests.ManifestProblem;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ValidationInputTest {
  @TempDir private Path folder;

  private List<ManifestProblem> problemsWith(String text) throws Exception {
    Files.writeString(folder.resolve("a.yaml"), text);
    return ValidationInput.read(
            "PATH",
            List.of(folder),
            new Exclusions(List.of(), List.of()),
            InputStream.nullInputStream())
        .problems();
  }

  @Test
  void aDeviceInADirectoryIsNotRead() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("b.yaml"), Path.of("/dev/null"));

    assertThat(problemsWith("{apiVersion: v1, kind: Pod}"))
        .containsExactly(
            ManifestProblem.warning(link, "skipped, because it is not a regular file"));
  }

  @Test
  void readingStopsAfterAHundredSyntaxErrors() throws Exception {
    List<ManifestProblem> problems = problemsWith("a: b: c\n---\n".repeat(1_000));

    assertThat(problems).hasSize(101).allMatch(ManifestProblem::isError);
    assertThat(problems.getLast().message()).startsWith("too many syntax errors");
  }

  private ValidationInput read(String... skippedFiles) throws Exception {
    return ValidationInput.read(
        "PATH",
        List.of(folder),
        new Exclusions(List.of(), List.of(skippedFiles)),
        InputStream.nullInputStream());
  }

  @Test
  void skipsFilesDirectoriesAndHelmTemplates() throws Exception {
    Files.writeString(Files.createDirectory(folder.resolve("chart")).resolve("Chart.yaml"), "");
    Files.writeString(folder.resolve("values-prod.yaml"), "a: b: c");
    Files.writeString(
        folder.resolve("rendered.yaml"),
        """
        Pulled: example.com/web:1.0.0
        Digest: sha256:abcd
        ---
        # Source: web/templates/tests/a.yaml
        {apiVersion: v1, kind: Pod, metadata: {name: test}}
        ---
        {apiVersion: v1, kind: Pod, metadata: {name: kept}}
        """);

    ValidationInput input = read("chart/", "values-*.yaml", "templates/tests");

    assertThat(input.problems()).isEmpty();
    assertThat(input.objects())
        .singleElement()
        .satisfies(pod -> assertThat(pod.place().line()).isEqualTo(7));
  }

  @Test
  void sopsHidesOnlyTheValuesOfASecretOrTheWholeObject() throws Exception {
    String encrypted = "'ENC[AES256_GCM,data:abcd,type:str]'";
    String text =
        """
        {apiVersion: v1, kind: Secret, metadata: {name: a}, data: {a: %1$s}, sops: {version: 3.9.0}}
        ---
        {apiVersion: %1$s, kind: %1$s, sops: {version: 3.9.0}}
        """
            .formatted(encrypted);
    Files.writeString(folder.resolve("a.yaml"), text);

    ValidationInput input = read();

    assertThat(input.problems())
        .extracting(ManifestProblem::severity)
        .containsExactly(ManifestProblem.Severity.UNCHECKED, ManifestProblem.Severity.INCOMPLETE);
    assertThat(input.objects())
        .singleElement()
        .satisfies(secret -> assertThat(secret.value().text("data", "a")).contains("e30="));
  }

  @Test
  void aBackupIsRecognized() throws Exception {
    assertThat(problemsWith("BNCLBKUP" + "\0".repeat(8)))
        .singleElement()
        .asString()
        .contains("is a backup");
  }
}
