package io.binnacle.cluster.release;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The Kubernetes version of a cluster, as its store records it.
///
/// The record has two keys, which always change in one commit: the version, and a mark among the
/// [ClusterFeatures] in use, which keeps out the releases that do not serve that version. A store
/// with neither key is of [#UNRECORDED], so deleting both gives it back to release 0.3.0.
public final class VersionRecord {

  /// The version of a store without a record: the only one that releases up to 0.3.0 served.
  public static final KubernetesRelease UNRECORDED = KubernetesRelease.of("1.36");

  private static final Bytes KEY = Bytes.utf8("/binnacle/kubernetes-version");

  private VersionRecord() {}

  /// Returns the recorded version; empty if there is no record. Needs a quorum.
  public static Optional<String> read(Store store) throws StorageException {
    return store.read(KEY, ReadOptions.latest()).entry().map(entry -> entry.value().utf8());
  }

  /// Returns the release that a store with this record serves.
  ///
  /// @throws SpiException if this release of Binnacle does not serve that version
  public static KubernetesRelease releaseOf(Optional<String> recorded) throws SpiException {
    if (recorded.isEmpty()) {
      return UNRECORDED;
    }
    String version = recorded.get();
    return KubernetesRelease.find(version)
        .orElseThrow(
            () ->
                SpiException.misconfigured(
                    "--data-dir: the store is of Kubernetes "
                        + FieldError.quote(version)
                        + ", but this release serves only "
                        + KubernetesRelease.ALL
                        + "; start the release that wrote the store"));
  }

  /// Returns the recorded version among all entries of a store; empty if there is no record.
  public static Optional<String> findIn(List<Entry> entries) {
    return entries.stream()
        .filter(entry -> entry.key().equals(KEY))
        .map(entry -> entry.value().utf8())
        .findFirst();
  }

  /// Returns the version that the ids of a cluster's features in use show.
  public static KubernetesRelease ofFeatures(Collection<String> inUse) {
    return KubernetesRelease.ALL.stream()
        .filter(release -> inUse.contains(featureId(release)))
        .findFirst()
        .orElse(UNRECORDED);
  }

  /// Whether no server has decided the version of a store yet.
  public static boolean isUndecided(Store store) throws StorageException {
    return read(store).isEmpty()
        && !ControllersMarker.exists(store)
        && !InternalKeys.hasObjects(store);
  }

  /// Records the version of a store that was [#isUndecided], unless another server has decided
  /// meanwhile. A server decides for [#UNRECORDED] by its first write, which is the
  /// [ControllersMarker]. So every server must [#read] the record after that write. An ephemeral
  /// server makes no such write, so its store must not be shared by other versions.
  public static void propose(Store store, KubernetesRelease release) throws StorageException {
    List<Change> puts =
        entries(release, 1).stream()
            .<Change>map(entry -> new Change.Put(entry.key(), entry.value(), 0))
            .toList();
    if (!puts.isEmpty()) {
      List<Condition> undecided = List.of(Condition.absent(KEY), ControllersMarker.absent());
      store.commit(new Commit(undecided, puts, Deadline.usual()));
    }
  }

  /// Returns the entries that record a version in a store that is filled before its first start.
  public static List<Entry> entries(KubernetesRelease release, long revision) {
    if (release.equals(UNRECORDED)) {
      return List.of();
    }
    Bytes mark = ClusterFeatures.key(featureId(release));
    return List.of(
        new Entry(mark, Bytes.utf8(ThisRelease.version()), revision, revision, 1, 0),
        new Entry(KEY, Bytes.utf8(release.version().majorMinor()), revision, revision, 1, 0));
  }

  /// Returns the changes that replace the record of one version with that of another.
  static List<Change> replacement(KubernetesRelease from, KubernetesRelease to) {
    Map<Bytes, Change> changes = new LinkedHashMap<>();
    entries(from, 1).forEach(old -> changes.put(old.key(), new Change.Delete(old.key())));
    entries(to, 1)
        .forEach(now -> changes.put(now.key(), new Change.Put(now.key(), now.value(), 0)));
    return List.copyOf(changes.values());
  }

  /// Whether a release of Binnacle can serve a version.
  public static boolean isSupported(KubernetesRelease version, Release release) {
    return version.equals(UNRECORDED) || release.features().contains(featureId(version));
  }

  /// Returns the ids of the marks that this release knows.
  static List<String> knownFeatures() {
    return KubernetesRelease.ALL.stream()
        .filter(release -> !release.equals(UNRECORDED))
        .map(VersionRecord::featureId)
        .toList();
  }

  private static String featureId(KubernetesRelease release) {
    return "kubernetes-" + release.version().majorMinor();
  }
}
