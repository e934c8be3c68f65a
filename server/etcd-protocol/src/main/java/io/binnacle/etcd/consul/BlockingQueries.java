package io.binnacle.etcd.consul;

import io.binnacle.connections.Http1DisconnectMonitor;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.keyspace.KeySpace;
import io.binnacle.etcd.keyspace.View;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.watch.ChangeDispatcher;
import io.binnacle.etcd.watch.ChangeSignal;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import java.util.List;
import java.util.Optional;

/// Answers a query when what it reads has changed since the client's index. Indexes are revisions.
/// Thread-safe.
final class BlockingQueries {
  private final KeySpace keySpace;
  private final ChangeDispatcher changes;

  BlockingQueries(KeySpace keySpace, ChangeDispatcher changes) {
    this.keySpace = keySpace;
    this.changes = changes;
  }

  /// @param index the client's own if nothing has changed
  record Result(long index, List<Entry> entries) {}

  Result run(ClientIdentity caller, KvQuery query, Http1DisconnectMonitor client)
      throws EtcdException, StorageException {
    Deadline deadline = Deadline.after(query.maxWait());
    try (ChangeSignal signal = new ChangeSignal(changes, query.range())) {
      while (true) {
        // While it waits, a query must hold no entries.
        Optional<Result> result =
            Optional.of(keySpace.read(caller, query.consistency(), view -> read(view, query)))
                .filter(
                    read -> read.index() != query.index() || deadline.passed() || client.hasLeft());
        if (result.isPresent()) {
          return result.get();
        }
        client.start(signal::wake);
        signal.await(deadline.remaining());
      }
    }
  }

  private static Result read(View view, KvQuery query) throws EtcdException, StorageException {
    view.requireRead(query.range());
    boolean keysOnly = query.form() == KvQuery.Form.KEYS;
    List<Entry> entries = view.keys().list(query.range(), 0, keysOnly).entries();
    long lastPut = entries.stream().mapToLong(Entry::modRevision).max().orElse(0);
    boolean isPossibleIndex = query.index() > 0 && query.index() <= view.revision();
    if (!query.isOfPrefix() && !entries.isEmpty()) {
      return new Result(isPossibleIndex ? Math.max(lastPut, query.index()) : lastPut, entries);
    }
    // A deletion leaves no revision behind, so the index of a prefix or of a missing key is the
    // revision at which it was read.
    boolean isUnchanged =
        isPossibleIndex && lastPut <= query.index() && hadKeys(view, query, entries.size());
    return new Result(isUnchanged ? query.index() : view.revision(), entries);
  }

  /// Whether the range is known to have had this many keys at the client's index.
  private static boolean hadKeys(View view, KvQuery query, int count)
      throws EtcdException, StorageException {
    try {
      return view.keysAt(query.index()).count(query.range()) == count;
    } catch (EtcdException e) {
      if (EtcdError.COMPACTED.matches(e)) {
        return false;
      }
      throw e;
    }
  }
}
