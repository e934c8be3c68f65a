package io.binnacle.controllers.storagemigration;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.ControllersPlugin;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.apiextensions.v1.CustomResourceDefinition;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.views.storagemigration.v1.StorageVersionMigration;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageVersionMigratorTest {
  private static final String CONTROLLER = "storage-version-migrator-controller";
  private static final GroupVersionResource MIGRATIONS = StorageVersionMigration.TYPE.resource();
  private static final GroupVersionResource CRDS = CustomResourceDefinition.TYPE.resource();

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, KubernetesRelease.of("1.37").defaults(), CONTROLLER);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /// Returns the versions of a CRD, whose objects must have a size of at most `maximum`.
  private static String versions(String storage, int maximum, String... names) {
    return Stream.of(names)
        .map(
            name ->
                """
                {name: %s, served: true, storage: %s, schema: {openAPIV3Schema: {type: object, \
                properties: {size: {type: integer, maximum: %d}}}}}\
                """
                    .formatted(name, name.equals(storage), maximum))
        .toList()
        .toString();
  }

  /// Creates a CRD with objects that are stored in `v1`.
  private static void define(String plural, int objects) {
    String name = plural + ".example.com";
    cluster.create(
        CRDS,
        """
            metadata: {name: %s}
            spec:
              group: example.com
              names: {plural: %s, kind: K%s}
              scope: Namespaced
              versions: %s
            """
            .formatted(name, plural, plural, versions("v1", 9, "v1", "v2")));
    eventually("it is served", () -> Conditions.isTrue(crd(plural), "Established"));
    for (int i = 0; i < objects; i++) {
      cluster.create(
          resource(plural, "v1"),
          "{apiVersion: example.com/v1, kind: K%s, metadata: {name: o%d}}".formatted(plural, i));
    }
  }

  private static void storeInV2(String plural) {
    String patch = "spec: {versions: %s}".formatted(versions("v2", 9, "v1", "v2"));
    cluster.patch(CRDS, plural + ".example.com", "", patch);
  }

  private static GroupVersionResource resource(String plural, String version) {
    return new GroupVersionResource("example.com", version, plural);
  }

  private static CustomResourceDefinition crd(String plural) {
    return CustomResourceDefinition.of(cluster.get(CRDS, plural + ".example.com"));
  }

  private static void migrate(String name, String group, String resource) {
    ObjectValue migration =
        TestCluster.parse(
            "{metadata: {name: %s}, spec: {resource: {group: '%s', resource: %s}}}"
                .formatted(name, group, resource));
    TestCluster.call(() -> cluster.client().create(MIGRATIONS, "", migration));
  }

  private static StorageVersionMigration migration(String name) {
    return StorageVersionMigration.of(
        TestCluster.call(() -> cluster.client().fetch(MIGRATIONS, new ObjectKey("", name), ""))
            .orElseThrow());
  }

  /// Returns the conditions of a migration after it has been closed.
  private static List<String> result(String name) {
    eventually(
        name + " is closed",
        () -> {
          cluster.advance(Duration.ofSeconds(1));
          StorageVersionMigration migration = migration(name);
          return MigrationConditions.isFinished(migration)
              && !MigrationConditions.isRunning(migration);
        });
    return migration(name).status().conditions().stream()
        .map(each -> each.type() + "=" + each.status() + " " + each.message())
        .toList();
  }

  private static List<Long> resourceVersions(String plural) {
    return cluster.list(resource(plural, "v2")).stream()
        .map(object -> Long.valueOf(AnyObject.of(object).metadata().resourceVersion()))
        .toList();
  }

  @Test
  void rewritesOutdatedObjectsOnceAndDropsTheOldStoredVersion() {
    define("widgets", 20);
    storeInV2("widgets");
    assertThat(crd("widgets").status().storedVersions()).containsExactly("v1", "v2");

    migrate("first", "example.com", "widgets");

    assertThat(result("first"))
        .containsExactly("Running=False Migration completed", "Succeeded=True Migration completed");
    long checkpoint = Long.parseLong(migration("first").status().resourceVersion());
    List<Long> rewritten = resourceVersions("widgets");
    assertThat(rewritten).hasSize(20).allMatch(version -> version > checkpoint);
    assertThat(crd("widgets").status().storedVersions()).containsExactly("v2");
    assertThat(Conditions.find(crd("widgets"), "StorageMigrating").orElseThrow().message())
        .isEqualTo("The migration has succeeded and the stored versions have been updated");

    migrate("second", "example.com", "widgets");

    assertThat(result("second")).contains("Succeeded=True Migration completed");
    assertThat(resourceVersions("widgets")).isEqualTo(rewritten);
  }

  private static MigratedCrd migratedCrd(String plural, String version) {
    return new MigratedCrd(
        crd(plural).key(),
        new TypedClient(cluster.client()),
        Clock.systemUTC(),
        KubernetesRelease.of(version).version());
  }

  @Test
  void leavesTheCrdAloneInKubernetes135() throws Exception {
    define("sprockets", 0);
    storeInV2("sprockets");
    MigratedCrd crd = migratedCrd("sprockets", "1.35");

    crd.start("older");
    crd.finish(/* hasSucceeded= */ true);

    assertThat(crd("sprockets").status().storedVersions()).containsExactly("v1", "v2");
    assertThat(Conditions.find(crd("sprockets"), "StorageMigrating")).isEmpty();
  }

  @Test
  void keepsTheStoredVersionsAfterAFailureOrAChangeOfTheCrd() throws Exception {
    define("gadgets", 0);
    storeInV2("gadgets");
    MigratedCrd crd = migratedCrd("gadgets", "1.37");

    crd.start("fails");
    crd.finish(/* hasSucceeded= */ false);
    assertThat(crd("gadgets").status().storedVersions()).containsExactly("v1", "v2");

    crd.start("overtaken");
    String patch = "spec: {versions: %s}".formatted(versions("v2", 5, "v1", "v2"));
    cluster.patch(CRDS, "gadgets.example.com", "", patch);
    crd.finish(/* hasSucceeded= */ true);
    // The step is repeated if the migration's own status cannot be written.
    crd.finish(/* hasSucceeded= */ true);

    assertThat(crd("gadgets").status().storedVersions()).containsExactly("v1", "v2");
    assertThat(Conditions.find(crd("gadgets"), "StorageMigrating").orElseThrow().message())
        .endsWith("not been updated due to a generation mismatch");
  }

  @Test
  void waitsForAResourceAndRunsOneMigrationAtATime() {
    migrate("a", "example.com", "absent");
    migrate("b", "example.com", "absent");
    eventually("the first runs", () -> MigrationConditions.isRunning(migration("a")));
    assertThat(migration("b").status().conditions()).isEmpty();

    cluster.advance(Duration.ofMinutes(1));

    assertThat(result("a")).contains("Failed=True resource does not exist in discovery");
    assertThat(result("b")).contains("Failed=True resource does not exist in discovery");
  }

  @Test
  void migratesBuiltInResourcesThatAreStored() {
    migrate("namespaces", "", "namespaces");
    migrate("bindings", "", "bindings");

    assertThat(result("namespaces")).contains("Succeeded=True Migration completed");
    assertThat(result("bindings"))
        .contains(
            "Failed=True resource \"/v1, Resource=bindings\" does not support discovery"
                + " operations: [update patch list]");
  }

  @ParameterizedTest
  @CsvSource({
    "503, Running, 'The migration is running, 2/5 objects not yet migrated; transient error: no'",
    "403, Failed, '2/5 not yet migrated. migration encountered unhandled error: no'"
  })
  void failsOnlyIfAnObjectIsRejected(int code, String lastCondition, String message) {
    ApiFailure failure = new ApiFailure(ErrorKind.CALLER, Status.failure(code, "", "no"));

    StorageVersionMigration migration =
        MigrationConditions.after(
            new MigrationProgress(2, 5, Optional.of(failure)),
            new StorageVersionMigration(),
            Instant.EPOCH);

    Condition last = migration.status().conditions().getLast();
    assertThat(last.type()).isEqualTo(lastCondition);
    assertThat(last.message()).isEqualTo(message);
  }

  @Test
  void runsOnlyWhereItsKindIsServed() {
    ControllerFactory<?> factory =
        new ControllersPlugin()
            .controllers().stream()
                .filter(each -> each.name().equals(CONTROLLER))
                .findAny()
                .orElseThrow();
    FeatureGate gate = FeatureGate.STORAGE_VERSION_MIGRATOR;

    assertThat(factory.appliesTo(KubernetesRelease.of("1.37").defaults())).isTrue();
    assertThat(factory.appliesTo(KubernetesRelease.of("1.37").with(gate, false))).isFalse();
    assertThat(factory.appliesTo(KubernetesRelease.of("1.36").with(gate, true))).isFalse();
  }
}
