package io.binnacle.controllers.storagemigration;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.views.storagemigration.v1.StorageVersionMigration;
import java.time.Instant;

/// Reads and sets the conditions of a migration. `Running` stays true after `Succeeded` or `Failed`
/// until the CRD has the result. Pure.
final class MigrationConditions {
  private static final String RUNNING = "Running";
  private static final String SUCCEEDED = "Succeeded";
  private static final String FAILED = "Failed";
  private static final String TRANSIENT = "; transient error: ";
  private static final String COMPLETED = "Migration completed";

  /// Longer messages of errors are cut, since a condition's message has a size limit.
  private static final int LONGEST_ERROR = 4096;

  private MigrationConditions() {}

  static boolean isRunning(StorageVersionMigration migration) {
    return Conditions.isTrue(migration, RUNNING);
  }

  static boolean hasSucceeded(StorageVersionMigration migration) {
    return Conditions.isTrue(migration, SUCCEEDED);
  }

  static boolean isFinished(StorageVersionMigration migration) {
    return hasSucceeded(migration) || Conditions.isTrue(migration, FAILED);
  }

  static boolean reportsTransientError(StorageVersionMigration migration) {
    return Conditions.find(migration, RUNNING)
        .filter(running -> running.message().contains(TRANSIENT))
        .isPresent();
  }

  /// Returns when a migration started to run, or when it was created if it is not running yet.
  static Instant startOf(StorageVersionMigration migration) {
    return Conditions.find(migration, RUNNING)
        .flatMap(Condition::lastTransitionTime)
        .or(() -> migration.metadata().creationTimestamp())
        .orElse(Instant.EPOCH);
  }

  static StorageVersionMigration started(StorageVersionMigration migration, Instant now) {
    return running(migration, "", now);
  }

  private static StorageVersionMigration running(
      StorageVersionMigration migration, String details, Instant now) {
    String message = "The migration is running" + details;
    return Conditions.with(
        migration, Conditions.of(RUNNING, true, "MigrationRunning", message), now);
  }

  /// Returns the migration after a pass over its objects.
  static StorageVersionMigration after(
      MigrationProgress progress, StorageVersionMigration migration, Instant now) {
    String fraction = progress.remaining() + "/" + progress.total();
    String counts =
        progress.remaining() > 0
            ? ", " + fraction + " objects not yet migrated"
            : progress.total() > 0 ? ", " + progress.total() + " objects verified migrated" : "";
    if (progress.failure().isEmpty()) {
      return Conditions.with(
          running(migration, counts, now),
          Conditions.of(SUCCEEDED, true, "StorageVersionMigrationSucceeded", COMPLETED),
          now);
    }
    String message = String.valueOf(progress.failure().get().getMessage());
    String error = message.substring(0, Math.min(message.length(), LONGEST_ERROR));
    return progress.isRetriable()
        ? running(migration, counts + TRANSIENT + error, now)
        : failed(
            running(migration, counts, now),
            fraction + " not yet migrated. migration encountered unhandled error: " + error,
            now);
  }

  static StorageVersionMigration failed(
      StorageVersionMigration migration, String message, Instant now) {
    return Conditions.with(
        migration, Conditions.of(FAILED, true, "StorageVersionMigrationFailed", message), now);
  }

  static StorageVersionMigration closed(StorageVersionMigration migration, Instant now) {
    return Conditions.with(
        migration, Conditions.of(RUNNING, false, "MigrationCompleted", COMPLETED), now);
  }
}
