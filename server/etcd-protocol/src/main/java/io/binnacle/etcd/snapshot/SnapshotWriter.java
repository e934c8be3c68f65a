package io.binnacle.etcd.snapshot;

import java.io.BufferedOutputStream;
import com.google.protobuf.CodedOutputStream;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.etcd.message.MessageBuilder;
import io.binnacle.etcd.message.Messages;
import io.binnacle.etcd.snapshot.BoltWriter.Row;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Writes a snapshot that `etcdutl` restores. It is compacted at its revision. Values are not
/// copied before their page is written.
public final class SnapshotWriter {
  /// The earliest version of etcd that names the version of its files.
  public static final String STORAGE_VERSION = "3.6.0";

  private static final int PAGE_SIZE = 4096;
  private static final int BUFFER_BYTES = 256 << 10;

  private final BoltWriter file;

  public SnapshotWriter(EtcdSnapshot state) {
    this(state, PAGE_SIZE);
  }

  SnapshotWriter(EtcdSnapshot state, int pageSize) {
    Map<String, List<Row>> buckets = new HashMap<>();
    EtcdSchema.OF_MEMBERS.forEach(name -> buckets.put(name, List.of()));
    buckets.put(EtcdSchema.KEYS, keys(state));
    buckets.put(EtcdSchema.META, meta(state.revision()));
    buckets.put(EtcdSchema.LEASES, leases(state.leases()));
    buckets.put(EtcdSchema.AUTH, auth(state.auth()));
    buckets.put(EtcdSchema.USERS, rows(state.auth().users()));
    buckets.put(EtcdSchema.ROLES, rows(state.auth().roles()));
    this.file = new BoltWriter(pageSize, buckets);
  }

  /// Returns how many bytes [#writeTo] writes.
  public long size() {
    return file.size() + EtcdSchema.CHECKSUM_BYTES;
  }

  /// Writes the database and its checksum. Does not close `out`.
  public void writeTo(OutputStream out) throws IOException {
    MessageDigest checksum = Sha256.newDigest();
    OutputStream pages =
        new BufferedOutputStream(new DigestOutputStream(out, checksum), BUFFER_BYTES);
    file.writeTo(pages);
    pages.flush();
    out.write(checksum.digest());
    out.flush();
  }

  private static List<Row> keys(EtcdSnapshot state) {
    List<Entry> entries = new ArrayList<>(state.entries());
    entries.sort(Comparator.comparingLong(Entry::modRevision));
    List<Row> rows = new ArrayList<>(entries.size() + 1);
    long main = 1;
    long sub = 0;
    for (Entry entry : entries) {
      sub = !rows.isEmpty() && entry.modRevision() == main ? sub + 1 : 0;
      main = entry.modRevision();
      byte[] revision = EtcdSchema.revision(main, sub, /* isTombstone= */ false);
      rows.add(
          new Row(
              Bytes.wrap(revision), length(entry), () -> Messages.keyValue(entry).toByteArray()));
    }
    if (main < state.revision()) {
      // etcdutl takes the revision from the last row. No client can see the empty key.
      rows.add(
          Row.of(EtcdSchema.revision(state.revision(), 0, /* isTombstone= */ true), new byte[0]));
    }
    return rows;
  }

  /// Does not look at the value, which the store may have to read from a file.
  private static int length(Entry entry) {
    int value = entry.value().length();
    int field =
        CodedOutputStream.computeTagSize(KeyValue.VALUE_FIELD_NUMBER)
            + CodedOutputStream.computeUInt32SizeNoTag(value)
            + value;
    KeyValue withoutValue = Messages.keyValue(entry.withValue(Bytes.empty()));
    return withoutValue.getSerializedSize() + (value == 0 ? 0 : field);
  }

  private static List<Row> meta(long revision) {
    Map<Bytes, Bytes> meta = new HashMap<>();
    meta.put(Bytes.utf8(EtcdSchema.STORAGE_VERSION), Bytes.utf8(STORAGE_VERSION));
    if (revision > 1) {
      Bytes compacted = Bytes.wrap(EtcdSchema.revision(revision, 0, /* isTombstone= */ false));
      meta.put(Bytes.utf8(EtcdSchema.SCHEDULED_COMPACTION), compacted);
      meta.put(Bytes.utf8(EtcdSchema.FINISHED_COMPACTION), compacted);
    }
    return rows(meta);
  }

  private static List<Row> leases(Map<Long, Long> leases) {
    Map<Bytes, Bytes> messages = new HashMap<>();
    leases.forEach(
        (id, ttl) ->
            messages.put(
                number(id),
                new MessageBuilder()
                    .number(EtcdSchema.LEASE_ID, id)
                    .number(EtcdSchema.LEASE_TTL, ttl)
                    .encode()));
    return rows(messages);
  }

  private static List<Row> auth(EtcdSnapshot.Auth auth) {
    return rows(
        Map.of(
            Bytes.utf8(EtcdSchema.AUTH_ENABLED),
            Bytes.wrap(new byte[] {(byte) (auth.isEnabled() ? 1 : 0)}),
            Bytes.utf8(EtcdSchema.AUTH_REVISION),
            number(auth.revision())));
  }

  private static Bytes number(long number) {
    return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
  }

  private static List<Row> rows(Map<Bytes, Bytes> values) {
    return new TreeMap<>(values)
        .entrySet().stream()
            .map(row -> Row.of(row.getKey().unsafeArray(), row.getValue().unsafeArray()))
            .toList();
  }
}
