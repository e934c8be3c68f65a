package io.binnacle.controllers.storagemigration;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.storagemigration.v1.StorageVersionMigration;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Kubernetes 1.35 rejects a status without a checkpoint, or one that is running and finished.
class MigrationOn135Test {
  private static final GroupVersionResource MIGRATIONS = StorageVersionMigration.TYPE.resource();

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    KubernetesRelease release = KubernetesRelease.of("1.35");
    KubernetesFeatures features =
        KubernetesFeatures.of(
            release.version(),
            release.with(FeatureGate.STORAGE_VERSION_MIGRATOR, true).enabledGates(),
            OptionalApis.allOf(release).resources());
    cluster = TestCluster.start(directory, features, "storage-version-migrator-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /// Migrates a resource, and returns the conditions of the finished migration.
  private static List<String> migrate(String resource) {
    ObjectValue created =
        TestCluster.parse(
            "{metadata: {name: %s}, spec: {resource: {resource: %s}}}"
                .formatted(resource, resource));
    TestCluster.call(() -> cluster.client().create(MIGRATIONS, "", created));
    eventually(
        "the migration has finished",
        () -> {
          cluster.advance(Duration.ofSeconds(10));
          return MigrationConditions.isFinished(migration(resource));
        });
    return migration(resource).status().conditions().stream()
        .map(each -> each.type() + "=" + each.status())
        .toList();
  }

  private static StorageVersionMigration migration(String name) {
    return StorageVersionMigration.of(
        TestCluster.call(() -> cluster.client().fetch(MIGRATIONS, new ObjectKey("", name), ""))
            .orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({"namespaces, Succeeded=True", "bindings, Failed=True", "absent, Failed=True"})
  void theControllerRecordsEachResult(String resource, String result) {
    assertThat(migrate(resource)).containsExactlyInAnyOrder("Running=False", result);
  }

  @Test
  void aStatusNeedsACheckpointAndCannotRunAfterItsResult() {
    migrate("secrets");
    StorageVersionMigration invalid =
        MigrationConditions.started(migration("secrets"), Instant.EPOCH)
            .withStatus(status -> status.withResourceVersion(""));

    assertThatThrownBy(() -> new TypedClient(cluster.client()).updateStatus(invalid))
        .hasMessageContaining("resource version is not well formed")
        .hasMessageContaining("Running condition cannot be true when success condition is true");
  }
}
