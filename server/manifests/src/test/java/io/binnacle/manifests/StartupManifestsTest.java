package io.binnacle.manifests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tck.storage.ReferenceStore;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartupManifestsTest {
  private static final String FIRST = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n";
  private static final String EXPORTED = "uid: u1, creationTimestamp: '2024-01-01T00:00:00Z'";
  private static final String POD =
      """
      apiVersion: v1
      kind: List
      items:
        - apiVersion: v1
          kind: Pod
          metadata: {name: p}
          spec:
            containers:
              - name: c
                image: c
      """;

  @TempDir Path folder;

  /// @param text what follows a valid document of four lines, its separator included
  record Mistake(String text, int line, String problem) {}

  private static Stream<Mistake> mistakes() {
    return Stream.of(
        new Mistake("a: b\nc: d: e\n", 6, "yaml: line 6: mapping values are not allowed"),
        new Mistake("# comment\nname: b\n", 6, "it has no apiVersion or no kind"),
        new Mistake(FIRST.replace("ConfigMap", "''"), 5, "it has no apiVersion or no kind"),
        new Mistake("[" + json("b") + "]", 5, "is an array"),
        new Mistake(FIRST + FIRST, 8, "is a \"---\" missing"),
        new Mistake(FIRST + "data: {k: v, k: v}\n" + FIRST, 9, "is a \"---\" missing"),
        new Mistake(FIRST + "data:\n\tk: v\n", 9, "line 9 is indented with a tab"),
        new Mistake(json("b") + "\n" + json("c") + "{\"kind\": \"Secret\"}", 6, "no apiVersion"),
        new Mistake(FIRST + "data: {k: v}\n", 5, "is already defined differently at "),
        new Mistake("apiVersion: v1\nkind: Secret\n", 5, "metadata.name is required"),
        new Mistake(FIRST.replace("ConfigMap", "Configmap"), 6, "did you mean"),
        new Mistake("apiVersion: boats/v1\nkind: Boat\n", 6, "is its CRD among the manifests?"),
        new Mistake(FIRST.replace("ConfigMap", "Deployment"), 5, "did you mean apps/v1?"),
        new Mistake(
            "apiVersion: certificates.k8s.io/v1beta1\nkind: ClusterTrustBundle\n",
            5,
            "start the server with --runtime-config=certificates.k8s.io/v1beta1=true"
                + " --feature-gates=ClusterTrustBundle=true"),
        new Mistake(
            "apiVersion: resource.k8s.io/v1\nkind: DeviceTaintRule\n",
            5,
            "Kubernetes 1.36 has this kind in resource.k8s.io/v1beta2"),
        new Mistake(
            POD + "          imagee: c\n", 15, "unknown field \"spec.containers[0].imagee\""),
        new Mistake(POD + "          imagePullPolicy: X\n", 15, "Unsupported value: \"X\""),
        new Mistake(FIRST + "data:\n  a: b\n  port: 80\n", 10, "data.port must be a string"),
        new Mistake(
            POD + "          env: [{name: A, value: a}, {name: B, value: true}]\n",
            15,
            "spec.containers[0].env[1].value must be a string"),
        new Mistake(FIRST + "data:\n  a: {{ .Values.a }}\n", 9, "render it with \"helm template\""),
        new Mistake(
            "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\n",
            5,
            "named kustomization.yaml"),
        new Mistake(POD + "      hostPID: 3\n", 15, "spec.hostPID must be true or false, not 3"),
        new Mistake(
            FIRST.replace("a}", "b, " + EXPORTED + "}\n---")
                + FIRST.replace("a}", "c, " + EXPORTED + "}"),
            11,
            "has the UID of ConfigMap \"b\""));
  }

  private StartupManifests read(String text) throws Exception {
    return StartupManifests.readUnchecked(
            List.of(Files.writeString(folder.resolve("m.yaml"), text)))
        .checkedFor(BuiltInApis.of(KubernetesRelease.of("1.36").defaults()));
  }

  private static List<String> names(StartupManifests manifests) {
    return manifests.objects().stream().map(ManifestObject::name).toList();
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aMistakeIsReportedAtItsLine(Mistake mistake) {
    assertThatThrownBy(() -> read(FIRST + "---\n" + mistake.text()))
        .hasMessageStartingWith(folder.resolve("m.yaml") + ":" + mistake.line() + ": ")
        .hasMessageContaining(mistake.problem());
  }

  @Test
  void readsDirectoriesInOrderWithoutHiddenFilesAndPutsNamespacesFirst() throws Exception {
    Files.createDirectories(folder.resolve("b/.git"));
    Files.writeString(folder.resolve("b/.git/x.yaml"), "not a manifest");
    Files.writeString(folder.resolve("README.md"), "not a manifest");
    Files.writeString(folder.resolve("a.yml"), "\uFEFF" + FIRST, StandardCharsets.UTF_16LE);
    Files.writeString(
        folder.resolve("b/stream.json"),
        """
        {"apiVersion": "v1", "kind": "SecretList", "items": [{"metadata": {"name": "b"}}]}
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "n"}}
        """);
    assertThat(
            names(
                StartupManifests.readUnchecked(List.of(folder)).checkedFor(BuiltInApis.defaults())))
        .containsExactly("n", "a", "b");
  }

  private static String json(String name) {
    return """
    {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "%s"}, "data": {"k": "}\\"{\\\\"}}\
    """
        .formatted(name);
  }

  private static Stream<String> streamsOfAAndB() {
    String second = FIRST.replace("a}", "b}");
    return Stream.of(
        json("a") + json("b"),
        json("a") + " \t" + json("b") + " # the end",
        json("a") + "\nnull\n  " + json("b") + "\nnull\n",
        json("a") + "\n" + second,
        json("a").replace(", \"data\"", ", # }\n \"data\"") + "\n" + json("b"),
        FIRST + "---\nnull\n---\n~ # disabled\n---\n" + second,
        FIRST + "...\n---# the second\n" + second);
  }

  @ParameterizedTest
  @MethodSource("streamsOfAAndB")
  void readsEveryStreamThatKubectlReads(String text) throws Exception {
    StartupManifests manifests = read(text);
    assertThat(names(manifests)).containsExactly("a", "b");
    assertThat(manifests.warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        FIRST + "data: {k: first, k: a/b}",
        """
        # Because of its escape, this document is JSON
        # but not YAML, so the warning has the line
        # at which it starts.
        --- {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"},
         "data": {"k": "first", "k": "a\\/b"}}
        """
      })
  void ofRepeatedNestedKeysTheLastCountsWithAWarning(String text) throws Exception {
    StartupManifests manifests = read(text);
    assertThat(manifests.objects().getFirst().value().text("data", "k")).contains("a/b");
    assertThat(manifests.warnings())
        .containsExactly(
            folder.resolve("m.yaml") + ":4: data.k is set more than once; the last value counts");
  }

  @Test
  void followsLinksToDirectoriesOnceAndNeverUpward() throws Exception {
    Path manifests = Files.createDirectory(folder.resolve("manifests"));
    Path shared = Files.createDirectory(folder.resolve("shared"));
    Files.writeString(folder.resolve("outside.yaml"), "not a manifest");
    Files.writeString(shared.resolve("a.yaml"), FIRST);
    Files.createSymbolicLink(shared.resolve("back"), manifests);
    Files.createSymbolicLink(manifests.resolve("first"), shared);
    Files.createSymbolicLink(manifests.resolve("gone"), folder.resolve("missing"));
    Files.createSymbolicLink(manifests.resolve("second"), shared);
    Files.createSymbolicLink(manifests.resolve("up"), folder);

    StartupManifests read = readWithoutKubectl(manifests, "");

    assertThat(names(read)).containsExactly("a");
    assertThat(read.warnings())
        .containsExactly(
            manifests.resolve("gone")
                + ": skipped, because the target of this symlink does not exist",
            manifests.resolve("up")
                + ": skipped, because it links to a directory that contains it");
  }

  private static StartupManifests readWithoutKubectl(Path path, String input) throws Exception {
    InputStream in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
    return StartupManifests.readUnchecked(List.of(path), new ManifestFiles(in, "no-such-kubectl"))
        .checkedFor(BuiltInApis.defaults());
  }

  @Test
  void readsConcatenatedWindowsFilesFromStandardInput() throws Exception {
    String input = "\uFEFF" + FIRST + "---\r\n\uFEFF" + FIRST.replace("a}", "b}");

    assertThat(names(readWithoutKubectl(Path.of("-"), input))).containsExactly("a", "b");
  }

  @ParameterizedTest
  @CsvSource({
    "kustomization.yaml, '', kubectl is not on the PATH",
    "Kustomization, Kustomization, kubectl is not on the PATH",
    "base/kustomization.yml, '', specify each kustomization",
    "Chart.yaml, '', is a Helm chart"
  })
  void filesThatMustBeRenderedAreNotReadAsTheyAre(String file, String argument, String problem)
      throws Exception {
    Files.createDirectory(folder.resolve("base"));
    Files.writeString(folder.resolve("base/a.yaml"), FIRST);
    Files.writeString(folder.resolve(file), "resources: []");

    assertThatThrownBy(() -> readWithoutKubectl(folder.resolve(argument), ""))
        .hasMessageContaining(problem);
  }

  @Test
  void aUrlIsNotTakenForAMissingFile() {
    assertThatThrownBy(() -> readWithoutKubectl(Path.of("https://example.invalid/a.yaml"), ""))
        .hasMessageContaining("does not download");
  }

  @Test
  void aWholeNumberInJsonMayHaveAPoint() throws Exception {
    StartupManifests manifests =
        read(
            """
            {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "s"},
             "spec": {"ports": [{"port": 80.0}]}}
            """);
    ObjectValue port = manifests.objects().getFirst().value().objects("spec", "ports").getFirst();
    assertThat(port.integer("port")).contains(80L);
  }

  @Test
  void acceptsObjectsThatOnlyAllocationOrAdmissionCompletes() throws Exception {
    StartupManifests manifests =
        read(
            """
            apiVersion: v1
            kind: Service
            metadata: {name: balanced}
            spec: {type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 80}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: elsewhere}
            spec: {clusterIP: 172.20.0.10, ports: [{port: 80}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: token}
            spec:
              containers: [{name: c, image: c}]
              volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: t}}]}}]
            """);
    assertThat(names(manifests)).containsExactly("balanced", "elsewhere", "token");
  }

  @Test
  void aConversionWebhookIsReplacedByStoringTheExportedVersion() throws Exception {
    StartupManifests manifests =
        read(
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: shops.example.com, %s}
            spec:
              group: example.com
              names: {kind: Shop, plural: shops}
              conversion: {strategy: Webhook}
              versions: [{name: v1, storage: true}, {name: v2, storage: false}]
            ---
            {apiVersion: example.com/v2, kind: Shop, metadata: {name: one}}
            """
                .formatted(EXPORTED));
    ObjectValue crd = manifests.objects().getFirst().value();
    assertThat(crd.text("spec", "conversion", "strategy")).contains("None");
    assertThat(crd.objects("spec", "versions"))
        .map(v -> v.flag("storage"))
        .containsExactly(false, true);
    assertThat(manifests.warnings())
        .satisfiesExactly(
            first -> assertThat(first).contains("conversion webhook"),
            second -> assertThat(second).contains("--show-managed-fields"));
  }

  /// Data directories contain these entries. With others, an upgrade would load everything again.
  @Test
  void theHistoryKeepsItsStoredFormat() throws Exception {
    ManifestObject applied = read(FIRST).objects().getFirst();
    assertThat(ManifestHistory.key(applied).utf8())
        .isEqualTo(
            "/binnacle/manifests/"
                + "803efb2e11d9082e5c5577b17aa62b6dbd936c58556b0f063018ccb25850ace1");
    assertThat(ManifestHistory.content(applied).utf8())
        .isEqualTo("bee2360fe9a24e63651736acbf8fc1ac4f6085afb8cc9e79cd3b1315b0294dc6");

    ManifestObject exported =
        read(FIRST.replace("a}", "a, " + EXPORTED + "}")).objects().getFirst();
    assertThat(ManifestHistory.key(exported).utf8())
        .isEqualTo(
            "/binnacle/manifests/"
                + "bb82030dbc2bcaba32a90bf2e207a84a856fc5f033b77c480836ab6f77f40f19");
    assertThat(ManifestHistory.content(exported).utf8()).isEqualTo("exported");
  }

  /// The keyed hash is stored data too.
  @Test
  void theHashOfASecretNeedsTheBackupKeyAndReplacesAPlainOne() throws Exception {
    ManifestObject secret =
        read("{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: default}}")
            .objects()
            .getFirst();
    Optional<BackupKey> key = Optional.of(BackupKey.parse("key", new byte[32]));
    try (ReferenceStore backend = new ReferenceStore(System::nanoTime, Duration.ZERO)) {
      backend.start();
      ManifestHistory plain = ManifestHistory.read(backend.store(), Optional.empty());
      plain.add(secret);
      plain.save();

      ManifestHistory keyed = ManifestHistory.read(backend.store(), key);
      keyed.recordForOwnKey(secret);
      keyed.save();

      assertThat(ManifestHistory.read(backend.store(), key).isLoaded(secret)).isTrue();
      assertThat(
              backend
                  .store()
                  .read(ManifestHistory.key(secret), ReadOptions.latest())
                  .entry()
                  .orElseThrow()
                  .value()
                  .utf8())
          .isEqualTo(
              "2c984dd84cd3765d:85e2388dabeb73b5777ae584ba7377eeacbab12ab560be19dc88c66854c83a68");

      byte[] other = new byte[32];
      other[0] = 1;
      ManifestHistory rotated =
          ManifestHistory.read(backend.store(), Optional.of(BackupKey.parse("key", other)));
      rotated.recordForOwnKey(secret);
      rotated.save();
      assertThat(rotated.isLoaded(secret)).isTrue();

      ManifestObject changed =
          read("{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: default}, type: x}")
              .objects()
              .getFirst();
      ManifestHistory first = ManifestHistory.read(backend.store(), key);
      first.recordForOwnKey(changed);
      assertThat(first.isLoaded(changed)).isFalse();
    }
  }
}
