package io.binnacle.controllers.storagemigration;

import static io.binnacle.controllers.storagemigration.MigrationConditions.isFinished;
import static io.binnacle.controllers.storagemigration.MigrationConditions.isRunning;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.meta.v1.GroupResource;
import io.binnacle.views.storagemigration.v1.StorageVersionMigration;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Carries out StorageVersionMigrations. A key is a resource, such as `deployments.apps`, so that
/// the migrations of one resource run one after the other.
///
/// Each reconciliation takes one step and records it in the status, from which another server can
/// continue: it starts a migration, sets its checkpoint, rewrites the objects up to that
/// checkpoint, or closes it.
public final class StorageVersionMigrator implements TypedController {
  /// How long a migration waits for a resource whose CRD may have been written together with it.
  private static final Duration DISCOVERY_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration DISCOVERY_PERIOD = Duration.ofSeconds(1);

  private static final Comparator<StorageVersionMigration> OLDEST_FIRST =
      Comparator.<StorageVersionMigration, Instant>comparing(
              migration -> migration.metadata().creationTimestamp().orElse(Instant.EPOCH))
          .thenComparing(StorageVersionMigration::name);

  private final TypedInformer<StorageVersionMigration> migrations;
  private final Clock clock;
  private final KubernetesVersion version;

  public StorageVersionMigrator(PluginContext context) {
    this.migrations = TypedInformer.of(context, StorageVersionMigration.TYPE);
    this.clock = context.clock();
    this.version = context.kubernetesFeatures().version();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.of(StorageVersionMigration.TYPE, migration -> List.of(resourceOf(migration))));
  }

  /// Returns the key of the resource, which is also the key of its CRD.
  private static ObjectKey resourceOf(StorageVersionMigration migration) {
    GroupResource resource = migration.spec().resource();
    String suffix = resource.group().isEmpty() ? "" : "." + resource.group();
    return new ObjectKey("", resource.resource() + suffix);
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    List<StorageVersionMigration> all =
        migrations.list().stream().filter(each -> resourceOf(each).equals(key)).toList();
    Optional<StorageVersionMigration> running =
        all.stream().filter(MigrationConditions::isRunning).min(OLDEST_FIRST);
    Optional<StorageVersionMigration> next =
        running.or(() -> all.stream().filter(each -> !isFinished(each)).min(OLDEST_FIRST));
    return next.isPresent() ? advance(next.get().withTypeMeta(), client) : new Result.Done();
  }

  private Result advance(StorageVersionMigration migration, TypedClient client)
      throws SpiException, InterruptedException {
    MigratedCrd crd = new MigratedCrd(resourceOf(migration), client, clock, version);
    // Where a status needs a checkpoint, the migration starts in the write that sets it.
    if (!isRunning(migration) && hasRelaxedStatus()) {
      crd.start(migration.name());
      client.updateStatus(MigrationConditions.started(migration, clock.instant()));
      return new Result.Done();
    }
    if (isFinished(migration)) {
      crd.finish(MigrationConditions.hasSucceeded(migration));
      writeStatus(MigrationConditions.closed(migration, clock.instant()), client);
      return new Result.Done();
    }
    Optional<MigratedResource> found =
        MigratedResource.find(migration.spec().resource(), client.untyped());
    if (found.isEmpty()) {
      return awaitDiscovery(migration, "resource does not exist in discovery", client);
    }
    MigratedResource resource = found.get();
    Optional<String> obstacle = resource.obstacle();
    if (obstacle.isPresent()) {
      writeStatus(MigrationConditions.failed(migration, obstacle.get(), clock.instant()), client);
    } else if (!migration.status().resourceVersion().isEmpty()) {
      rewrite(migration, resource, client);
    } else if (crd.isServedAsSpecified(resource)) {
      setCheckpoint(migration, resource, client);
    } else {
      return awaitDiscovery(
          migration, "resource is not stored in the storage version of its CRD", client);
    }
    return new Result.Done();
  }

  private Result awaitDiscovery(
      StorageVersionMigration migration, String failure, TypedClient client) throws ApiFailure {
    Instant now = clock.instant();
    if (now.isBefore(MigrationConditions.startOf(migration).plus(DISCOVERY_TIMEOUT))) {
      return new Result.Again(DISCOVERY_PERIOD);
    }
    writeStatus(MigrationConditions.failed(migration, failure, now), client);
    return new Result.Done();
  }

  private void setCheckpoint(
      StorageVersionMigration migration, MigratedResource resource, TypedClient client)
      throws SpiException {
    String checkpoint;
    try {
      checkpoint = resource.currentVersion();
    } catch (ApiFailure e) {
      report(MigrationProgress.failed(e), migration, client);
      return;
    }
    writeStatus(
        MigratedResource.isComparable(checkpoint)
            ? started(migration).withStatus(status -> status.withResourceVersion(checkpoint))
            : MigrationConditions.failed(
                migration, resource.invalidVersion(checkpoint), clock.instant()),
        client);
  }

  private void rewrite(
      StorageVersionMigration migration, MigratedResource resource, TypedClient client)
      throws SpiException, InterruptedException {
    MigrationProgress progress =
        resource.rewriteUpTo(
            migration.status().resourceVersion(), () -> current(migration).isPresent());
    // Users may have changed its metadata meanwhile.
    Optional<StorageVersionMigration> current = current(migration);
    if (current.isPresent()) {
      report(progress, current.get().withTypeMeta(), client);
    }
  }

  /// @throws SpiException the failure of the pass, if the pass should be repeated
  private void report(
      MigrationProgress progress, StorageVersionMigration migration, TypedClient client)
      throws SpiException {
    // Each change of the status starts the next pass at once, instead of after the backoff.
    if (!progress.isRetriable() || !MigrationConditions.reportsTransientError(migration)) {
      writeStatus(MigrationConditions.after(progress, migration, clock.instant()), client);
    }
    if (progress.isRetriable()) {
      throw progress.failure().orElseThrow();
    }
  }

  private boolean hasRelaxedStatus() {
    return VersionChange.MIGRATION_STATUS_RELAXED.isIn(version);
  }

  private StorageVersionMigration started(StorageVersionMigration migration) {
    return isRunning(migration)
        ? migration
        : MigrationConditions.started(migration, clock.instant());
  }

  /// Older versions reject a status without a checkpoint, or one that is running and finished.
  private void writeStatus(StorageVersionMigration migration, TypedClient client)
      throws ApiFailure {
    if (hasRelaxedStatus()) {
      client.updateStatus(migration);
    } else if (isFinished(migration)) {
      // A migration that fails before its checkpoint rewrites nothing, so any version will do.
      String checkpoint =
          migration.status().resourceVersion().isEmpty()
              ? migration.metadata().resourceVersion()
              : migration.status().resourceVersion();
      client.updateStatus(
          MigrationConditions.closed(migration, clock.instant())
              .withStatus(status -> status.withResourceVersion(checkpoint)));
    } else if (!migration.status().resourceVersion().isEmpty()) {
      client.updateStatus(migration);
    }
  }

  /// Returns the latest state of a migration; empty if it has been deleted.
  private Optional<StorageVersionMigration> current(StorageVersionMigration migration) {
    return migrations.get(migration.key()).filter(found -> found.uid().equals(migration.uid()));
  }
}
