package io.binnacle.server.pki;

import io.binnacle.cluster.keys.AcceptedNewKeys;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.files.PemFile;
import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.threads.TimerCoalescing;
import io.binnacle.tls.CaHash;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a server with another CA away from a shared store. Such a server would refuse the clients
/// and tokens of the others, and give its own CA to pods as soon as it leads. Members of a
/// replicated store need no such check: without the keys they cannot connect.
///
/// The leader keeps the hashes of its CAs in the store, and every server compares them with its own
/// at its start. Only [AcceptedNewKeys] let a server that starts alone replace them. Thread-safe.
public final class SharedStoreCa {
  private static final Logger LOG = LoggerFactory.getLogger(SharedStoreCa.class);
  private static final Bytes KEY = Bytes.utf8("/binnacle/authority-of-leader");
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration PUBLISH_INTERVAL = Duration.ofSeconds(2);

  private final StorageBackend storage;
  private final Path file;
  private final AcceptedNewKeys newKeys;
  private final boolean hasUsedStore;

  /// The CAs of a server. Stored as lines: the name, then the hashes.
  private record CaHashes(String server, List<String> hashes) {
    static CaHashes parse(Bytes value) {
      List<String> lines = List.of(value.utf8().split("\n", -1));
      return new CaHashes(lines.getFirst(), lines.subList(1, lines.size()));
    }

    Bytes value() {
      return Bytes.utf8(server + "\n" + String.join("\n", hashes));
    }

    boolean hasNoneOf(CaHashes other) {
      return Collections.disjoint(hashes, other.hashes);
    }
  }

  private SharedStoreCa(StorageBackend storage, Path dataDirectory, boolean hasUsedStore) {
    this.hasUsedStore = hasUsedStore;
    this.storage = storage;
    this.file = dataDirectory.resolve("pki").resolve("ca.crt");
    this.newKeys = new AcceptedNewKeys(dataDirectory);
  }

  /// Checks this server's CA, and publishes it from then on whenever this server leads. Does
  /// nothing unless the started store is shared. Waits for a leader.
  ///
  /// @param hasUsedStore whether the data directory belonged to the store before this start
  /// @throws StartException when the store is used with another CA
  public static void enforce(
      StorageBackend storage, Path dataDirectory, boolean hasUsedStore, BackgroundTasks background)
      throws SpiException, InterruptedException {
    if (isShared(storage)) {
      SharedStoreCa check = new SharedStoreCa(storage, dataDirectory, hasUsedStore);
      while (!check.tryCheck()) {
        Thread.sleep(POLL_INTERVAL);
      }
      background.start("shared-store-authority", check::publishWhileLeader);
    }
  }

  /// Deletes the record from a store that was migrated or restored from a shared one. There, it
  /// would miss a rotation, and lock the servers out after a return to a shared store.
  static void forgetUnlessShared(StorageBackend storage) throws StorageException {
    if (!isShared(storage) && InternalKeys.localRevision(storage.store(), KEY) > 0) {
      storage
          .store()
          .commit(new Commit(List.of(), List.of(new Change.Delete(KEY)), Deadline.usual()));
    }
  }

  static boolean isShared(StorageBackend storage) {
    return storage.leadership().isPresent() && storage.membership().isEmpty();
  }

  /// Returns false while the leader or its CAs are unknown.
  private boolean tryCheck() throws SpiException {
    Leadership leadership = storage.leadership().orElseThrow();
    CaHashes own = own(leadership);
    try {
      if (isOfAnotherCluster(own) && !newKeys.contains(SharedKey.CA)) {
        throw new StartException(
            ErrorKind.CALLER,
            file
                + ": the store belongs to a cluster with a different CA. For a new cluster, use"
                + " another database or --etcd-prefix. To add this server, start it with --join"
                + " and an empty --data-dir. If all servers are lost, run \"binnacle adopt\" with"
                + " an empty --data-dir");
      }
      // While the store is full, there may be no leader, or one that cannot publish.
      StorageHealth health = storage.health();
      if (health.readable() && !health.writable() && published().filter(own::hasNoneOf).isEmpty()) {
        return true;
      }
      if (leadership.isLeader()) {
        publish(own);
        return true;
      }
      Optional<CaHashes> ofLeader =
          published().filter(found -> leadership.leader().equals(Optional.of(found.server())));
      if (ofLeader.filter(own::hasNoneOf).isPresent()) {
        throw new StartException(
            ErrorKind.CALLER,
            file
                + ": the server \""
                + ofLeader.get().server()
                + "\" uses this store with a different CA; to get its keys, start with --join and"
                + " an empty --data-dir");
      }
      return ofLeader.isPresent();
    } catch (StorageException e) {
      if (e.reason() == StorageException.Code.NO_SPACE) {
        // This server leads, and publishes its CAs when there is space again.
        return true;
      }
      if (e.kind() != ErrorKind.UNAVAILABLE && e.kind() != ErrorKind.INDETERMINATE) {
        throw e;
      }
      return false;
    }
  }

  /// A restore, an import or a migration fills a store before any server records its CA.
  private boolean isOfAnotherCluster(CaHashes own) throws StorageException {
    // The data first: another server records its CA before it writes any.
    boolean hasForeignData = !hasUsedStore && hasData();
    return published().map(own::hasNoneOf).orElse(hasForeignData);
  }

  private boolean hasData() throws StorageException {
    Store store = storage.store();
    long internal = store.count(KeyRange.prefix(Bytes.utf8("/binnacle/")), ReadOptions.latest());
    return store.count(KeyRange.all(), ReadOptions.latest()) > internal;
  }

  private void publishWhileLeader() throws InterruptedException {
    while (true) {
      TimerCoalescing.sleep(PUBLISH_INTERVAL);
      Leadership leadership = storage.leadership().orElseThrow();
      try {
        if (leadership.isLeader()) {
          publish(own(leadership));
        }
      } catch (SpiException e) {
        LOG.atDebug().setCause(e).log("cannot publish the leader's CA; retrying");
      }
    }
  }

  private void publish(CaHashes own) throws StorageException {
    Optional<CaHashes> before = published();
    if (before.equals(Optional.of(own))) {
      return;
    }
    Change put = new Change.Put(KEY, own.value(), 0);
    storage.store().commit(new Commit(List.of(), List.of(put), Deadline.usual()));
    if (before.filter(own::hasNoneOf).isPresent()) {
      LOG.atWarn()
          .addKeyValue("formerLeader", before.get().server())
          .addKeyValue("file", file)
          .log("the store was used with a different CA; servers that have that CA must join again");
    }
  }

  private Optional<CaHashes> published() throws StorageException {
    return storage
        .store()
        .read(KEY, ReadOptions.latest())
        .entry()
        .map(entry -> CaHashes.parse(entry.value()));
  }

  /// Reads the file each time, since it can be replaced while the server runs.
  private CaHashes own(Leadership leadership) throws SpiException {
    return new CaHashes(leadership.self(), CaHash.ofAll(PemFile.read(file).certificates()));
  }
}
