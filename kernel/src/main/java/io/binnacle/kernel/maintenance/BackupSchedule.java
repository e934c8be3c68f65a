package io.binnacle.kernel.maintenance;

import io.binnacle.kernel.backup.BackupKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// The settings for scheduled backups.
///
/// @param directory the directory for them; created when it is missing
/// @param interval the time between two backups
/// @param keep how many backups to keep
/// @param key the encryption key; empty for unencrypted backups
public record BackupSchedule(
    Path directory, Duration interval, int keep, Optional<BackupKey> key) {}
