package io.binnacle.etcd.keyspace;

import io.binnacle.etcd.auth.AccessControl;
import io.binnacle.etcd.auth.AuthState;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import java.time.Clock;
import java.util.Optional;

/// Keeps the newest state of the key space and its users decoded. Thread-safe.
final class StateCache {
  /// @param modRevision that of the state's key; 0 if there is none
  record Loaded(long modRevision, KeySpaceState state, AccessControl accessControl) {}

  private final Store store;
  private final Clock clock;
  private volatile Loaded newest;

  StateCache(Store store, Clock clock) {
    this.store = store;
    this.clock = clock;
    this.newest = new Loaded(0, KeySpaceState.INITIAL, new AccessControl(AuthState.EMPTY, clock));
  }

  /// @param read the result of reading the state's key
  Loaded load(ReadResult read) throws StorageException {
    long modRevision = read.entry().map(Entry::modRevision).orElse(0L);
    Loaded known = newest;
    if (known.modRevision() == modRevision) {
      return known;
    }
    KeySpaceState state = StateCodec.decodeState(read.entry());
    AccessControl accessControl = known.accessControl();
    if (state.authRevision() != known.state().authRevision()) {
      Optional<Entry> auth = store.read(StoreKeys.AUTH, Revision.localAt(read.revision())).entry();
      accessControl = new AccessControl(StateCodec.decodeAuth(auth), clock);
    }
    Loaded loaded = new Loaded(modRevision, state, accessControl);
    if (modRevision > known.modRevision()) {
      // Of two threads the one with the older state may win; the next request mends that.
      newest = loaded;
    }
    return loaded;
  }
}
