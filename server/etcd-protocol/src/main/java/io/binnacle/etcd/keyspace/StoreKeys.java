package io.binnacle.etcd.keyspace;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.value.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/// Where the clients' data is in the store. Existing stores depend on it.
///
/// | key | value |
/// |---|---|
/// | `/etcd/keys/KEY` | the client's value; if the key has a lease, after 8 bytes with its id |
/// | `/etcd/leases/ID` | the granted seconds in 8 bytes; the key has the store lease behind the id |
/// | `/etcd/members/NAME` | the URL at which the member serves clients |
/// | `/etcd/state`, `/etcd/auth` | see [StateCodec] |
public final class StoreKeys {
  /// Everything that belongs to the clients.
  public static final KeyRange ROOT = KeyRange.prefix(Bytes.utf8("/etcd/"));

  /// The objects of an API server, which clients see under the same keys.
  public static final KeyRange OBJECTS = KeyRange.prefix(Bytes.utf8("/registry/"));

  public static final Bytes STATE = Bytes.utf8("/etcd/state");
  public static final Bytes AUTH = Bytes.utf8("/etcd/auth");

  private static final Bytes KEY_PREFIX = Bytes.utf8("/etcd/keys/");
  private static final Bytes LEASE_PREFIX = Bytes.utf8("/etcd/leases/");
  private static final Bytes MEMBER_PREFIX = Bytes.utf8("/etcd/members/");

  public static final KeyRange KEYS = KeyRange.prefix(KEY_PREFIX);
  public static final KeyRange LEASES = KeyRange.prefix(LEASE_PREFIX);

  private StoreKeys() {}

  /// Returns the store's key for a key of the clients.
  public static Bytes key(Bytes clientKey) {
    return concatenation(KEY_PREFIX, clientKey);
  }

  public static KeyRange range(KeyRange clientRange) {
    return new KeyRange(
        key(clientRange.start()), clientRange.end().map(StoreKeys::key).or(KEYS::end));
  }

  /// Returns the clients' key for a key in [#KEYS].
  public static Bytes clientKey(Bytes storeKey) {
    return after(KEY_PREFIX.length(), storeKey);
  }

  /// Returns the change that stores a client's key and value.
  ///
  /// @param lease the key's lease; empty for none
  public static Change.Put put(Bytes clientKey, Bytes value, Optional<LeaseRecord> lease) {
    return lease
        .map(
            record ->
                new Change.Put(
                    key(clientKey),
                    concatenation(number(record.id()), value),
                    record.storeLeaseId()))
        .orElseGet(() -> new Change.Put(key(clientKey), value, 0));
  }

  /// Returns an entry in [#KEYS] as clients see it. One that was read without its value has no
  /// lease, as in etcd.
  public static Entry clientEntry(Entry stored) {
    Bytes value = stored.value();
    boolean hasLease = stored.leaseId() != 0 && value.length() >= Long.BYTES;
    return new Entry(
        clientKey(stored.key()),
        hasLease ? after(Long.BYTES, value) : value,
        stored.createRevision(),
        stored.modRevision(),
        stored.version(),
        hasLease ? ByteBuffer.wrap(value.unsafeArray()).getLong() : 0);
  }

  public static Bytes lease(long id) {
    return concatenation(LEASE_PREFIX, Bytes.utf8(HexFormat.of().toHexDigits(id)));
  }

  public static Change.Put put(LeaseRecord lease) {
    return new Change.Put(lease(lease.id()), number(lease.seconds()), lease.storeLeaseId());
  }

  /// Reads an entry in [#LEASES].
  public static LeaseRecord leaseRecord(Entry stored) {
    return new LeaseRecord(
        HexFormat.fromHexDigitsToLong(after(LEASE_PREFIX.length(), stored.key()).utf8()),
        ByteBuffer.wrap(stored.value().unsafeArray()).getLong(),
        stored.leaseId());
  }

  public static Bytes member(String name) {
    return concatenation(MEMBER_PREFIX, Bytes.utf8(name));
  }

  private static Bytes number(long number) {
    return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
  }

  private static Bytes after(int length, Bytes bytes) {
    return Bytes.wrap(Arrays.copyOfRange(bytes.unsafeArray(), length, bytes.length()));
  }

  private static Bytes concatenation(Bytes first, Bytes second) {
    byte[] both = Arrays.copyOf(first.unsafeArray(), first.length() + second.length());
    System.arraycopy(second.unsafeArray(), 0, both, first.length(), second.length());
    return Bytes.wrap(both);
  }
}
