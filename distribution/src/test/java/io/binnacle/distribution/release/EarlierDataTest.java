package io.binnacle.distribution.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens data directories and restores backups of earlier releases, which `releases/README.md`
/// tells of. Everything must be as it was, and the next revisions must be later ones.
@Tag(Tier.FULL)
class EarlierDataTest {
  private static final long REVISION_BUMP = 1_000_000_000;
  private static final String DEFINITION = "CustomResourceDefinition//widgets.example.com";
  private static final String AUTHENTICATION =
      "ConfigMap/kube-system/extension-apiserver-authentication";

  /// Where the objects of a kind are listed.
  private static final Map<String, String> LISTS =
      Map.ofEntries(
          Map.entry("Namespace", "/api/v1/namespaces"),
          Map.entry("ConfigMap", "/api/v1/configmaps"),
          Map.entry("Secret", "/api/v1/secrets"),
          Map.entry("ServiceAccount", "/api/v1/serviceaccounts"),
          Map.entry("Service", "/api/v1/services"),
          Map.entry("PersistentVolumeClaim", "/api/v1/persistentvolumeclaims"),
          Map.entry("Deployment", "/apis/apps/v1/deployments"),
          Map.entry("CronJob", "/apis/batch/v1/cronjobs"),
          Map.entry("Ingress", "/apis/networking.k8s.io/v1/ingresses"),
          Map.entry("Role", "/apis/rbac.authorization.k8s.io/v1/roles"),
          Map.entry("RoleBinding", "/apis/rbac.authorization.k8s.io/v1/rolebindings"),
          Map.entry("HorizontalPodAutoscaler", "/apis/autoscaling/v2/horizontalpodautoscalers"),
          Map.entry("StorageClass", "/apis/storage.k8s.io/v1/storageclasses"),
          Map.entry(
              "CustomResourceDefinition",
              "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"),
          Map.entry(
              "ValidatingWebhookConfiguration",
              "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations"));

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"4c0e6aa/h2", "4c0e6aa/raft-mapdb"})
  void everythingIsAsItWasAndGoesOn(String written) throws Exception {
    unpack(written, folder);
    Map<String, ObjectValue> before = expected();
    long revision = Long.parseLong(Files.readString(folder.resolve("revision")).strip());
    Path data = folder.resolve("data");
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
    goesOn(data, before, revision);
    assertThat(reachableByOthers(data.resolve("store"))).isEmpty();

    assertThat(
            ServerHere.run(
                "verify",
                folder.resolve("plain.backup").toString(),
                "--pki=" + data.resolve("pki")))
        .contains("good: revision " + revision);
    Path restored = Files.createDirectory(folder.resolve("restored"));
    ServerHere.run(
        "restore",
        folder.resolve("encrypted.backup").toString(),
        "--key-file",
        folder.resolve("key").toString(),
        "--data-dir",
        restored.toString());
    // A backup has no certificates, and the authority is in the objects.
    Files.move(data.resolve("pki"), restored.resolve("pki"));
    goesOn(restored, before, revision + REVISION_BUMP);
  }

  /// Compares all objects, then writes: what comes now is later than all that clients have seen.
  private static void goesOn(Path data, Map<String, ObjectValue> before, long revision)
      throws Exception {
    try (ServerHere server =
        ServerHere.start(data, "--controllers=-*", "--scheduler=false", "--nodes=0")) {
      ApiClient admin = server.admin();
      Map<String, ObjectValue> now = objects(admin);
      assertThat(withoutCompleted(now))
          .containsExactlyInAnyOrderEntriesOf(withoutCompleted(before));
      assertThat(authority(now, "client-ca-file"))
          .isPresent()
          .isEqualTo(authority(before, "client-ca-file"));
      assertThat(authority(now, "requestheader-client-ca-file")).isPresent();
      assertThat(specOfDefinition(now)).isPresent().isEqualTo(specOfDefinition(before));
      awaitServed(admin);
      ObjectValue secret =
          ObjectValue.builder()
              .put("metadata", ObjectValue.builder().put("name", "written-now").build())
              .put("stringData", ObjectValue.builder().put("a", "b").build())
              .build();
      ObjectValue created = admin.post("/api/v1/namespaces/orders/secrets", secret).object();
      assertThat(Long.parseLong(created.text("metadata", "resourceVersion").orElseThrow()))
          .isGreaterThan(revision);
      assertThat(admin.delete("/api/v1/namespaces/orders/configmaps/plain").succeeded()).isTrue();
      assertThat(admin.get("/api/v1/namespaces/orders/configmaps/plain").status()).isEqualTo(404);
      ObjectValue service = before.getOrDefault("Service/orders/web", ObjectValue.empty());
      String address = service.text("spec", "clusterIP").orElseThrow();
      String claim = "/apis/networking.k8s.io/v1/ipaddresses/" + address;
      assertThat(admin.get(claim).status()).isEqualTo(200);
      assertThat(admin.delete("/api/v1/namespaces/orders/services/web").succeeded()).isTrue();
      assertThat(admin.get(claim).status()).isEqualTo(404);
    }
  }

  private static Optional<ObjectValue> specOfDefinition(Map<String, ObjectValue> objects) {
    return objects.getOrDefault(DEFINITION, ObjectValue.empty()).object("spec");
  }

  private static Optional<String> authority(Map<String, ObjectValue> objects, String key) {
    return objects.getOrDefault(AUTHENTICATION, ObjectValue.empty()).text("data", key);
  }

  /// Leaves out the objects to which the first release gave less than there is now.
  private static Map<String, ObjectValue> withoutCompleted(Map<String, ObjectValue> objects) {
    Map<String, ObjectValue> others = new TreeMap<>(objects);
    others.keySet().removeAll(Set.of(DEFINITION, AUTHENTICATION));
    return others;
  }

  /// The first release stored definitions without serving their kinds.
  private static void awaitServed(ApiClient admin) throws Exception {
    Instant deadline = Instant.now().plusSeconds(30);
    while (admin.get("/apis/example.com/v1/widgets").status() != 200) {
      assertThat(Instant.now()).isBefore(deadline);
      TimeUnit.MILLISECONDS.sleep(20);
    }
    // Served a moment before that is reported.
    while (!trueConditions(admin).equals(Set.of("NamesAccepted", "Established"))) {
      assertThat(Instant.now()).isBefore(deadline);
      TimeUnit.MILLISECONDS.sleep(20);
    }
    ObjectValue widget =
        ObjectValue.of("apiVersion", Value.of("example.com/v1"))
            .with("kind", Value.of("Widget"))
            .withAt(Value.of("w"), "metadata", "name")
            .withAt(Value.of("large"), "spec", "size");
    String widgets = "/apis/example.com/v1/namespaces/orders/widgets";
    assertThat(admin.post(widgets, widget).status()).isEqualTo(422);
    assertThat(admin.post(widgets, widget.without("spec")).status()).isEqualTo(201);
  }

  private static Set<String> trueConditions(ApiClient admin) throws Exception {
    ObjectValue definition =
        admin
            .get("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.example.com")
            .object();
    return definition.items("status", "conditions").stream()
        .map(ObjectValue.class::cast)
        .filter(condition -> condition.text("status").orElse("").equals("True"))
        .map(condition -> condition.text("type").orElse(""))
        .collect(Collectors.toUnmodifiableSet());
  }

  static void unpack(String written, Path folder) throws Exception {
    try (InputStream file = resource(written + ".zip").openStream();
        ZipInputStream zip = new ZipInputStream(file)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = folder.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.copy(zip, path);
        }
      }
    }
  }

  static URL resource(String name) {
    return Optional.ofNullable(EarlierDataTest.class.getResource("/releases/" + name))
        .orElseThrow();
  }

  private Map<String, ObjectValue> expected() throws Exception {
    Map<String, ObjectValue> objects = new TreeMap<>();
    ObjectValue list =
        (ObjectValue) JsonReader.read(Files.readAllBytes(folder.resolve("expected.json")));
    for (Value item : list.items("items")) {
      put(objects, (ObjectValue) item);
    }
    assertThat(objects).hasSizeGreaterThan(LISTS.size());
    return objects;
  }

  private static Map<String, ObjectValue> objects(ApiClient admin) throws Exception {
    Map<String, ObjectValue> objects = new TreeMap<>();
    for (Map.Entry<String, String> kind : LISTS.entrySet()) {
      ObjectValue list = admin.get(kind.getValue()).object();
      for (Value item : list.items("items")) {
        ObjectValue object = (ObjectValue) item;
        put(
            objects,
            object
                .with("kind", new TextValue(kind.getKey()))
                .with("apiVersion", list.get("apiVersion").orElseThrow()));
      }
    }
    return objects;
  }

  private static void put(Map<String, ObjectValue> objects, ObjectValue object) {
    String name =
        String.join(
            "/",
            object.text("kind").orElseThrow(),
            object.text("metadata", "namespace").orElse(""),
            object.text("metadata", "name").orElseThrow());
    objects.put(name, object);
  }

  /// What somebody else finds who knows every name: a file behind a closed directory is out of
  /// reach, whatever its own permissions are.
  private static List<Path> reachableByOthers(Path path) throws Exception {
    Set<PosixFilePermission> given = Files.getPosixFilePermissions(path);
    if (given.stream().allMatch(permission -> permission.name().startsWith("OWNER"))) {
      return List.of();
    }
    List<Path> reachable = new ArrayList<>(List.of(path));
    if (Files.isDirectory(path)) {
      try (Stream<Path> paths = Files.list(path)) {
        for (Path inside : paths.toList()) {
          reachable.addAll(reachableByOthers(inside));
        }
      }
    }
    return reachable;
  }
}
