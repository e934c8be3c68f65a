package io.binnacle.cluster.maintenance;

import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupHeader;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides by its content whether a backup that names no cluster, as those of release 0.2.0, is an
/// earlier state of this store. In doubt it is not. Confined to one thread.
final class BackupAncestry {
  private static final Logger LOG = LoggerFactory.getLogger(BackupAncestry.class);

  /// Half the default `--revision-bump`. A store that is further ahead was restored or recovered
  /// since the backup, and the original may still be running.
  private static final long MAX_REVISIONS_SINCE = 500_000_000;

  /// Namespaces have random UIDs and rarely change, so an equal one identifies the cluster.
  private static final Bytes NAMESPACES = Bytes.utf8("/registry/namespaces/");

  private final Store store;
  private final BackupSchedule schedule;

  /// The results so far, because each takes reading a whole backup.
  private final Map<BackupHeader, Boolean> results = new HashMap<>();

  BackupAncestry(Store store, BackupSchedule schedule) {
    this.store = store;
    this.schedule = schedule;
  }

  boolean isEarlierState(Path file, BackupHeader header) throws StorageException {
    long revisionsSince = store.revision(Consistency.LOCAL) - header.revision();
    if (revisionsSince < 0 || revisionsSince > MAX_REVISIONS_SINCE) {
      return false;
    }
    Boolean result = results.get(header);
    if (result == null) {
      result = matches(file, new Comparison(header.revision()));
      results.put(header, result);
    }
    return result;
  }

  private boolean matches(Path file, Comparison comparison) {
    try (BackupInput in = BackupFile.openEncryptedOrPlain(file, schedule.key())) {
      schedule.snapshots().readEntries(in, comparison::compare);
      in.verifyRest();
      return comparison.matches();
    } catch (IOException | StorageException unreadable) {
      LOG.atDebug()
          .setCause(unreadable)
          .addKeyValue("file", file)
          .log("cannot read a backup to check its origin; it is not counted and never deleted");
      return false;
    }
  }

  /// Checks that a backup has every entry of the store that existed at the backup's revision.
  private final class Comparison {
    private final long revision;
    private final Map<Bytes, Entry> unmatched = new HashMap<>();
    private boolean sharesNamespace;

    Comparison(long revision) throws StorageException {
      this.revision = revision;
      ListOptions all = new ListOptions(ReadOptions.local(), 0, /* keysOnly= */ false);
      for (Entry entry : store.list(KeyRange.all(), all).entries()) {
        if (entry.createRevision() <= revision) {
          unmatched.put(entry.key(), entry);
        }
      }
    }

    void compare(Entry saved) {
      Entry live = unmatched.get(saved.key());
      if (live == null || live.createRevision() != saved.createRevision()) {
        return;
      }
      if (live.modRevision() > revision) {
        unmatched.remove(saved.key());
      } else if (live.modRevision() == saved.modRevision() && live.value().equals(saved.value())) {
        unmatched.remove(saved.key());
        sharesNamespace |= saved.key().startsWith(NAMESPACES);
      }
    }

    boolean matches() {
      return sharesNamespace && unmatched.isEmpty();
    }
  }
}
