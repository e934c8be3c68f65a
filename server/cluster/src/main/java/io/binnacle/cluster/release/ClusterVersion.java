package io.binnacle.cluster.release;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The [VersionRecord] at one moment, from which an upgrade or a rollback can proceed.
///
/// Each of them also writes a key of its own, and requires that this key is unchanged. The record
/// could not serve as that condition: its keys are absent each time that the version is 1.36.
///
/// @param changedAt the revision of that key; 0 if the version has never changed
/// @param awaitsDefaults whether stored objects may still lack the defaults of the last upgrade
public record ClusterVersion(KubernetesRelease release, long changedAt, boolean awaitsDefaults) {
  private static final Bytes KEY = Bytes.utf8("/binnacle/kubernetes-change");
  private static final Bytes AWAITS_DEFAULTS = Bytes.utf8("/binnacle/kubernetes-defaults-pending");

  /// Needs a quorum.
  ///
  /// @throws SpiException also if this release of Binnacle does not serve the recorded version
  public static ClusterVersion read(Store store) throws SpiException {
    // In this order, a change between the reads makes the condition fail.
    Optional<Entry> change = store.read(KEY, ReadOptions.latest()).entry();
    return new ClusterVersion(
        VersionRecord.releaseOf(VersionRecord.read(store)),
        change.map(Entry::modRevision).orElse(0L),
        store.read(AWAITS_DEFAULTS, ReadOptions.latest()).entry().isPresent());
  }

  /// Whether the cluster can have had a version before its last change. Needs a quorum.
  ///
  /// The store has only the last step and the number of steps. Each step is one minor version, so
  /// that rules out every version that is too far away.
  public static boolean mayHaveHad(KubernetesRelease version, Store store) throws StorageException {
    Optional<Entry> change = store.read(KEY, ReadOptions.latest()).entry();
    return change.isPresent()
        && KubernetesRelease.find(change.get().value().utf8().split(" ", 2)[0])
            .filter(before -> Math.abs(version.minorsAfter(before)) < change.get().version())
            .isPresent();
  }

  /// Returns a number that grows with each change, as far as this member knows. Needs no quorum.
  public static long lastChange(Store store) throws StorageException {
    return InternalKeys.localRevision(store, KEY);
  }

  /// Records another version in one commit.
  ///
  /// @param forgotten the servers whose [ServerVersions] are deleted with it
  /// @return false if the version has changed since it was read
  public boolean changeTo(KubernetesRelease target, Collection<String> forgotten, Store store)
      throws StorageException {
    List<Change> changes = new ArrayList<>(VersionRecord.replacement(release, target));
    Bytes step = Bytes.utf8(release + " " + target);
    changes.add(new Change.Put(KEY, step, 0));
    changes.add(
        target.minorsAfter(release) > 0
            ? new Change.Put(AWAITS_DEFAULTS, step, 0)
            : new Change.Delete(AWAITS_DEFAULTS));
    forgotten.forEach(server -> changes.add(new Change.Delete(ServerVersions.key(server))));
    return commit(changes, store);
  }

  /// Records that all stored objects have the defaults of this version.
  ///
  /// @return false if the version has changed since it was read
  public boolean complete(Store store) throws StorageException {
    return commit(List.of(new Change.Delete(AWAITS_DEFAULTS)), store);
  }

  private boolean commit(List<Change> changes, Store store) throws StorageException {
    Commit commit = new Commit(List.of(new Condition(KEY, changedAt)), changes, Deadline.usual());
    return store.commit(commit) instanceof CommitResult.Committed;
  }
}
