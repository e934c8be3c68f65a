package io.binnacle.etcd.keyspace;

import io.binnacle.etcd.auth.AccessControl;
import io.binnacle.etcd.auth.Permissions;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// What one request works with: the newest revision that it has seen, with the state and the users
/// of that revision. Confined to the request's thread.
public final class View {
  private final ClientIdentity caller;
  private final Revision keys;
  private final StateCache.Loaded loaded;
  private @Nullable Permissions permissions;

  View(ClientIdentity caller, Revision keys, StateCache.Loaded loaded) {
    this.caller = caller;
    this.keys = keys;
    this.loaded = loaded;
  }

  public long revision() {
    return keys.number();
  }

  public Revision keys() {
    return keys;
  }

  /// Returns the keys at the revision that a request names; the newest for 0 and below.
  public Revision keysAt(long revision) throws EtcdException, StorageException {
    if (revision <= 0 || revision == revision()) {
      return keys;
    }
    if (revision > revision()) {
      throw EtcdError.FUTURE_REVISION.exception();
    }
    if (revision < state().compactedRevision()) {
      throw EtcdError.COMPACTED.exception();
    }
    try {
      return keys.at(revision);
    } catch (StorageException e) {
      if (e.reason() == StorageException.Code.COMPACTED) {
        throw EtcdError.COMPACTED.exception();
      }
      throw e;
    }
  }

  public KeySpaceState state() {
    return loaded.state();
  }

  /// The mod revision of the state's key; 0 if there is none.
  long stateRevision() {
    return loaded.modRevision();
  }

  public AccessControl accessControl() {
    return loaded.accessControl();
  }

  /// Returns what the caller may do.
  ///
  /// @throws EtcdException if authentication is enabled and the caller is nobody
  public Permissions permissions() throws EtcdException {
    if (permissions == null) {
      Duration tokenAge = Duration.ofNanos(System.nanoTime() - caller.tokenReceivedAt());
      permissions = accessControl().permissions(caller.token(), tokenAge, caller.commonName());
    }
    return permissions;
  }

  public void requireRead(KeyRange range) throws EtcdException {
    permissions().requireRead(range);
    if (caller.objects() == ObjectAccess.NONE && keys.isOfObjects(range)) {
      throw EtcdError.PERMISSION_DENIED.exception();
    }
  }

  public void requireWrite(KeyRange range) throws EtcdException {
    permissions().requireWrite(range);
    if (keys.isOfObjects(range)) {
      throw EtcdError.PERMISSION_DENIED.exception();
    }
  }

  /// Returns this view if the caller is any user, or need not be one.
  public View forUser() throws EtcdException {
    permissions();
    return this;
  }

  /// Returns this view if the caller may maintain the store and its members. Where an API server
  /// depends on them, only those may who are trusted with its objects.
  public View forOperator() throws EtcdException {
    permissions().requireAdmin();
    requireRead(StoreKeys.OBJECTS);
    return this;
  }
}
