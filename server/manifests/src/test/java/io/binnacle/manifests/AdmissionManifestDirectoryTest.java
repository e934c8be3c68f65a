package io.binnacle.manifests;

import static io.binnacle.apimachinery.features.FeatureGate.MANIFEST_BASED_ADMISSION_CONTROL_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.metrics.ConfigurationMetrics;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.files.FileWatcher;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdmissionManifestDirectoryTest {
  private static final List<String> KINDS =
      List.of(
          "ValidatingAdmissionPolicy",
          "ValidatingAdmissionPolicyBinding",
          "ValidatingWebhookConfiguration");
  private static final String MANIFEST =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: p.static.k8s.io}
      spec:
        matchConstraints:
          resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
        validations: [{expression: "false"}]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: b.static.k8s.io}
      spec: {policyName: p.static.k8s.io, validationActions: [Deny]}
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: w.static.k8s.io}
      webhooks:
      - name: a.example.com
        clientConfig: {url: "https://127.0.0.1:1"}
        sideEffects: None
        admissionReviewVersions: [v1]
      """;

  private final FileWatcher watcher = new FileWatcher(Meters.none());
  private List<ObjectValue> loaded = List.of();
  @TempDir private Path directory;

  private void watch(Path path, KubernetesFeatures features) throws SpiException {
    new AdmissionManifestDirectory(
            path,
            KINDS,
            BuiltInApis.of(features).catalog(),
            new ConfigurationMetrics(Meters.none(), Clock.systemUTC(), "manifest_admission", ""))
        .watch(watcher, objects -> loaded = objects);
  }

  private void watch(Path path) throws SpiException {
    watch(path, KubernetesRelease.of("1.37").defaults());
  }

  private List<String> namesAfterReload() {
    watcher.reloadChanged();
    watcher.reloadChanged();
    return loaded.stream().map(object -> object.text("metadata", "name").orElseThrow()).toList();
  }

  @Test
  void objectsGetDefaultsAndAreSortedByName() throws Exception {
    Files.writeString(
        directory.resolve("all.YML"), MANIFEST.replace("\n", "\r\n"), StandardCharsets.UTF_16);
    Files.writeString(directory.resolve("empty.yaml"), "");
    Files.writeString(directory.resolve("README.md"), "[");
    Files.writeString(Files.createDirectory(directory.resolve("old.yaml")).resolve("a.yaml"), "[");

    watch(directory);

    assertThat(namesAfterReload())
        .containsExactly("b.static.k8s.io", "p.static.k8s.io", "w.static.k8s.io");
    assertThat(loaded.get(1).text("spec", "failurePolicy")).hasValue("Fail");
  }

  @Test
  void onlyChangesThatLeaveAllFilesValidTakeEffect() throws Exception {
    Path manifests = Files.createDirectory(directory.resolve("manifests"));
    watch(manifests);
    assertThat(namesAfterReload()).isEmpty();
    Files.writeString(manifests.resolve("a.yaml"), MANIFEST);
    assertThat(namesAfterReload()).hasSize(3);

    Files.writeString(manifests.resolve("b.yaml"), "[");
    Files.delete(manifests.resolve("a.yaml"));
    assertThat(namesAfterReload()).hasSize(3);
    Files.delete(manifests.resolve("b.yaml"));
    Files.delete(manifests);
    assertThat(namesAfterReload()).hasSize(3);

    Files.createDirectory(manifests);
    assertThat(namesAfterReload()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          w.static.k8s.io | w | 16 | must have a name ending with ".static.k8s.io"
          w.static.k8s.io | W.static.k8s.io | 16 | a lowercase RFC 1123 subdomain
          policyName: p | policyName: q | 12 | references policy "q.static.k8s.io" which does not exist
          "false" | "1 +" | 7 | compilation failed
          validations: | validation: | 7 | unknown field "spec.validation"
          'validations: [{expression: "false"}]' | 'paramKind: {apiVersion: v1, kind: Secret}' | 7 | spec.paramKind is not supported
          [Deny] | '[Deny], paramRef: {name: a}' | 12 | spec.paramRef is not supported
          'url: "https://127.0.0.1:1"' | 'service: {namespace: a, name: b}' | 19 | clientConfig.service is not supported
          ValidatingWebhook | MutatingWebhook | 15 | this directory can have only
          io/v1 | io/v1beta1 | 1 | apiVersion must be admissionregistration.k8s.io/v1
          """)
  void anInvalidObjectIsReportedWithItsLine(String from, String to, int line, String problem)
      throws Exception {
    Path file = Files.writeString(directory.resolve("a.yaml"), MANIFEST.replace(from, to));

    assertThatThrownBy(() -> watch(directory))
        .hasMessageStartingWith(file + ":" + line + ": ")
        .hasMessageContaining(problem);
  }

  @Test
  void aNameCannotBeUsedTwice() throws Exception {
    Path first = Files.writeString(directory.resolve("a.yaml"), MANIFEST);
    Files.writeString(directory.resolve("b.yaml"), MANIFEST);

    assertThatThrownBy(() -> watch(directory))
        .hasMessageEndingWith("is already defined at " + first + ":1");
  }

  @Test
  void theDirectoryMustExist() {
    Path missing = directory.resolve("missing");

    assertThatThrownBy(() -> watch(missing))
        .hasMessageStartingWith(missing + ": cannot read the manifests: ");
  }

  @ParameterizedTest
  @CsvSource({"1.36", "1.37"})
  void theFeatureGateDecides(String version) throws Exception {
    Files.writeString(directory.resolve("a.yaml"), MANIFEST);
    KubernetesRelease release = KubernetesRelease.of(version);

    assertThatThrownBy(
            () -> watch(directory, release.with(MANIFEST_BASED_ADMISSION_CONTROL_CONFIG, false)))
        .hasMessageContaining("requires the ManifestBasedAdmissionControlConfig feature gate");
    watch(directory, release.with(MANIFEST_BASED_ADMISSION_CONTROL_CONFIG, true));
    assertThat(loaded).hasSize(3);
  }
}
