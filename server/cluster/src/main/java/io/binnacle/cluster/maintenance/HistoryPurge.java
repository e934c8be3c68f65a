package io.binnacle.cluster.maintenance;

import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes every server remove the history from its own files. A purge is requested by writing a key
/// to the store, so servers that are down see it later. Each server confirms its purge by writing a
/// key of its own. Thread-safe.
public final class HistoryPurge {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryPurge.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);
  private static final Bytes REQUEST = Bytes.utf8("/binnacle/history-purge");

  private final StorageBackend storage;
  private final String self;
  private final Path data;

  /// @param self the name of this server
  /// @param data its data directory
  public HistoryPurge(StorageBackend storage, String self, Path data) {
    this.data = data;
    this.storage = storage;
    this.self = self;
  }

  /// Compacts the history up to now, and requests that all servers remove it from their files.
  ///
  /// @return the number of the request
  long request() throws StorageException {
    long revision = storage.store().revision(Consistency.LINEARIZABLE);
    // Compacts before it writes the request, so that no snapshot for the purge has the history.
    storage.maintenance().compact(revision);
    write(REQUEST, revision);
    return revision;
  }

  /// How far the servers are with a request.
  ///
  /// @param waitingFor the servers that have not done it yet
  /// @param uncertain those that have done what they can, but whose store does not promise that the
  ///   history is gone, or which have [PreviousStores]
  public record Progress(List<String> waitingFor, List<String> uncertain) {}

  Progress progress(long request) throws StorageException {
    List<String> servers = new ArrayList<>();
    if (storage.membership().isPresent()) {
      storage.membership().get().members().stream().map(Member::id).forEach(servers::add);
    } else {
      servers.add(self);
    }
    List<String> waiting = new ArrayList<>();
    List<String> uncertain = new ArrayList<>();
    for (String server : servers) {
      if (read(doneBy(server)) < request) {
        (read(triedBy(server)) < request ? waiting : uncertain).add(server);
      }
    }
    return new Progress(waiting, uncertain);
  }

  /// Does what is requested, until interrupted.
  public void run(ServerTime time) throws InterruptedException {
    while (true) {
      try {
        purgeIfRequested();
        time.rest(POLL_INTERVAL);
      } catch (StorageException | RuntimeException e) {
        LOG.atWarn()
            .addKeyValue("cause", e.getMessage())
            .log("cannot remove the history from the store's files; retrying");
        time.rest(RETRY_DELAY);
      }
    }
  }

  void purgeIfRequested() throws StorageException {
    long request = read(REQUEST);
    if (request <= read(doneBy(self)) || request <= read(triedBy(self))) {
      return;
    }
    Optional<Maintenance.Purging> purging = storage.maintenance().purging();
    if (purging.isEmpty()) {
      storage.maintenance().defragment();
      write(triedBy(self), request);
      LOG.atWarn().log("defragmented the store, but its files may still contain the history");
      return;
    }
    purging.get().purgeHistory();
    if (PreviousStores.existIn(data)) {
      write(triedBy(self), request);
      LOG.atWarn()
          .addKeyValue("directory", data)
          .log(
              "removed the history from the store's files, but not from the previous-N directories");
      return;
    }
    write(doneBy(self), request);
    LOG.atInfo().log("removed the history from the store's files");
  }

  private static Bytes triedBy(String server) {
    return Bytes.utf8(REQUEST.utf8() + "-tried/" + server);
  }

  private static Bytes doneBy(String server) {
    return Bytes.utf8(REQUEST.utf8() + "/" + server);
  }

  private long read(Bytes key) throws StorageException {
    Optional<Entry> entry = storage.store().read(key, ReadOptions.local()).entry();
    return entry.map(found -> Long.parseLong(found.value().utf8())).orElse(0L);
  }

  private void write(Bytes key, long number) throws StorageException {
    InternalKeys.put(storage.store(), key, Bytes.utf8(Long.toString(number)));
  }
}
