package io.binnacle.etcd.snapshot;

import java.nio.ByteBuffer;
import java.util.List;

/// The names of etcd's buckets and of the keys in them. Numbers are big-endian.
final class EtcdSchema {
  /// Each change under its revision: the main revision, `_`, its place in the transaction, and `t`
  /// for a deletion.
  static final String KEYS = "key";

  static final String META = "meta";
  static final String LEASES = "lease";
  static final String AUTH = "auth";
  static final String USERS = "authUsers";
  static final String ROLES = "authRoles";

  /// These describe the members that wrote a snapshot, and mean nothing to others.
  static final List<String> OF_MEMBERS = List.of("alarm", "cluster", "members", "members_removed");

  static final String SCHEDULED_COMPACTION = "scheduledCompactRev";
  static final String FINISHED_COMPACTION = "finishedCompactRev";
  static final String STORAGE_VERSION = "storageVersion";
  static final String AUTH_ENABLED = "authEnabled";
  static final String AUTH_REVISION = "authRevision";

  static final int REVISION_BYTES = 17;
  static final byte REVISION_SEPARATOR = '_';
  static final byte TOMBSTONE = 't';

  /// The fields of the message in [#LEASES].
  static final int LEASE_ID = 1;

  static final int LEASE_TTL = 2;

  static final int CHECKSUM_BYTES = 32;

  private EtcdSchema() {}

  static byte[] revision(long main, long sub, boolean isTombstone) {
    ByteBuffer key = ByteBuffer.allocate(REVISION_BYTES + (isTombstone ? 1 : 0));
    key.putLong(main).put(REVISION_SEPARATOR).putLong(sub);
    return (isTombstone ? key.put(TOMBSTONE) : key).array();
  }
}
