package io.binnacle.backend.raft.codec;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.OperationId;
import io.binnacle.backend.raft.machine.RegisteredMember;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/// Encodes and decodes log entries: a format version, then the operations one after the other.
///
/// Every format that was ever written must stay readable, since logs are kept when the program is
/// updated, and members of different versions read each other's entries.
public final class LogEntryCodec {
  private static final byte VERSION = 1;

  /// The codes of the operations.
  private static final byte WRITE = 1;

  private static final byte GRANT = 2;
  private static final byte REVOKE = 3;
  private static final byte COMPACT = 4;
  private static final byte QUOTA = 5;
  private static final byte RESTORE = 6;
  private static final byte EXPIRE = 7;
  private static final byte PUT_MEMBER = 8;
  private static final byte REMOVE_MEMBER = 9;

  /// The codes of the changes in a [#WRITE].
  private static final byte PUT_KEY = 1;

  private static final byte DELETE_KEY = 2;

  private LogEntryCodec() {}

  public static byte[] encode(List<Operation> operations) {
    int size = writeEntry(operations, OutputStream.nullOutputStream());
    ExactOutput bytes = new ExactOutput(size);
    writeEntry(operations, bytes);
    return bytes.array();
  }

  /// Collects a known number of bytes, and returns them without the copy of `toByteArray`.
  private static final class ExactOutput extends ByteArrayOutputStream {
    ExactOutput(int size) {
      super(size);
    }

    byte[] array() {
      return buf;
    }
  }

  /// Returns the number of bytes written.
  private static int writeEntry(List<Operation> operations, OutputStream target) {
    try (DataOutputStream out = new DataOutputStream(target)) {
      out.writeByte(VERSION);
      out.writeInt(operations.size());
      for (Operation operation : operations) {
        write(operation, out);
      }
      return out.size();
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
  }

  /// Estimates the bytes that an operation takes in a log entry.
  public static int estimateSize(Operation operation) {
    int size = 64;
    if (operation instanceof Operation.Write write) {
      for (Condition condition : write.conditions()) {
        size += condition.key().length() + 12;
      }
      for (Change change : write.changes()) {
        size += change.key().length() + 32;
        if (change instanceof Change.Put put) {
          size += put.value().length();
        }
      }
    }
    return size;
  }

  /// @throws IOException when the bytes are not an entry of a known version
  public static List<Operation> decode(byte[] bytes) throws IOException {
    return decode(new Input(ByteBuffer.wrap(bytes)));
  }

  /// Passes each value that an entry would store to a consumer, in order, as a buffer that wraps
  /// the entry and is positioned at the value.
  ///
  /// @param entry a heap buffer
  /// @throws IOException when the bytes are not an entry of a known version
  public static void forEachValue(ByteBuffer entry, Consumer<ByteBuffer> consumer)
      throws IOException {
    Input skippingValues =
        new Input(entry) {
          @Override
          Bytes readValue() throws IOException {
            int length = readLength(this);
            int start = entry.limit() - available();
            consumer.accept(entry.duplicate().position(start).limit(start + length));
            skipNBytes(length);
            return Bytes.empty();
          }
        };
    decode(skippingValues);
  }

  /// An encoded entry.
  private static class Input extends DataInputStream {
    Input(ByteBuffer entry) {
      super(
          new ByteArrayInputStream(
              entry.array(), entry.arrayOffset() + entry.position(), entry.remaining()));
    }

    Bytes readValue() throws IOException {
      return LogEntryCodec.readBytes(this);
    }
  }

  private static List<Operation> decode(Input in) throws IOException {
    byte version = in.readByte();
    if (version != VERSION) {
      throw new IOException(
          "unsupported log entry version "
              + version
              + "; this release supports version "
              + VERSION);
    }
    int count = in.readInt();
    List<Operation> operations = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      operations.add(readOperation(in));
    }
    if (in.available() > 0) {
      throw new IOException("a log entry has " + in.available() + " trailing bytes");
    }
    return operations;
  }

  private static void write(Operation operation, DataOutputStream out) throws IOException {
    switch (operation) {
      case Operation.Write write -> {
        writeHead(WRITE, write.id(), out);
        out.writeInt(write.conditions().size());
        for (Condition condition : write.conditions()) {
          write(condition.key(), out);
          out.writeLong(condition.expectedModRevision());
        }
        out.writeInt(write.changes().size());
        for (Change change : write.changes()) {
          write(change, out);
        }
      }
      case Operation.GrantLease grant -> {
        writeHead(GRANT, grant.id(), out);
        out.writeLong(grant.ttlMillis());
      }
      case Operation.RevokeLease revocation -> {
        writeHead(REVOKE, revocation.id(), out);
        out.writeLong(revocation.leaseId());
      }
      case Operation.ExpireLease expire -> {
        writeHead(EXPIRE, expire.id(), out);
        out.writeLong(expire.leaseId());
        out.writeLong(expire.term());
      }
      case Operation.PutMember put -> {
        writeHead(PUT_MEMBER, put.id(), out);
        out.writeUTF(put.memberId());
        out.writeUTF(put.member().name());
        out.writeUTF(put.member().address());
      }
      case Operation.RemoveMember removal -> {
        writeHead(REMOVE_MEMBER, removal.id(), out);
        out.writeUTF(removal.memberId());
      }
      case Operation.Compact compact -> {
        writeHead(COMPACT, compact.id(), out);
        out.writeLong(compact.revision());
      }
      case Operation.RestorePart part -> write(part, out);
      case Operation.SetQuota quota -> {
        writeHead(QUOTA, quota.id(), out);
        out.writeLong(quota.bytes());
      }
    }
  }

  private static void write(Operation.RestorePart part, DataOutputStream out) throws IOException {
    writeHead(RESTORE, part.id(), out);
    out.writeBoolean(part.first());
    out.writeInt(part.entries().size());
    for (Entry entry : part.entries()) {
      write(entry.key(), out);
      write(entry.value(), out);
      out.writeLong(entry.createRevision());
      out.writeLong(entry.modRevision());
      out.writeLong(entry.version());
      out.writeLong(entry.leaseId());
    }
    out.writeBoolean(part.end().isPresent());
    if (part.end().isPresent()) {
      Operation.RestoreEnd end = part.end().get();
      out.writeLong(end.revision());
      out.writeInt(end.leases().size());
      for (Map.Entry<Long, Long> lease : end.leases().entrySet()) {
        out.writeLong(lease.getKey());
        out.writeLong(lease.getValue());
      }
    }
  }

  private static void writeHead(byte kind, OperationId id, DataOutputStream out)
      throws IOException {
    out.writeByte(kind);
    out.writeLong(id.client().getMostSignificantBits());
    out.writeLong(id.client().getLeastSignificantBits());
    out.writeLong(id.sequence());
  }

  private static void write(Change change, DataOutputStream out) throws IOException {
    switch (change) {
      case Change.Put put -> {
        out.writeByte(PUT_KEY);
        write(put.key(), out);
        write(put.value(), out);
        out.writeLong(put.leaseId());
      }
      case Change.Delete delete -> {
        out.writeByte(DELETE_KEY);
        write(delete.key(), out);
      }
    }
  }

  private static void write(Bytes bytes, DataOutputStream out) throws IOException {
    out.writeInt(bytes.length());
    out.write(bytes.unsafeArray());
  }

  private static Operation readOperation(Input in) throws IOException {
    byte kind = in.readByte();
    OperationId id = new OperationId(new UUID(in.readLong(), in.readLong()), in.readLong());
    return switch (kind) {
      case WRITE -> new Operation.Write(id, readConditions(in), readChanges(in));
      case GRANT -> new Operation.GrantLease(id, in.readLong());
      case REVOKE -> new Operation.RevokeLease(id, in.readLong());
      case EXPIRE -> new Operation.ExpireLease(id, in.readLong(), in.readLong());
      case PUT_MEMBER ->
          new Operation.PutMember(
              id, in.readUTF(), new RegisteredMember(in.readUTF(), in.readUTF()));
      case REMOVE_MEMBER -> new Operation.RemoveMember(id, in.readUTF());
      case COMPACT -> new Operation.Compact(id, in.readLong());
      case QUOTA -> new Operation.SetQuota(id, in.readLong());
      case RESTORE ->
          new Operation.RestorePart(
              id, in.readBoolean(), readBackupEntries(in), readRestoreEnd(in));
      default -> throw new IOException("unknown operation kind " + kind);
    };
  }

  private static List<Condition> readConditions(DataInputStream in) throws IOException {
    int count = in.readInt();
    List<Condition> conditions = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      conditions.add(new Condition(readBytes(in), in.readLong()));
    }
    return conditions;
  }

  private static List<Change> readChanges(Input in) throws IOException {
    int count = in.readInt();
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte kind = in.readByte();
      changes.add(
          switch (kind) {
            case PUT_KEY -> new Change.Put(readBytes(in), in.readValue(), in.readLong());
            case DELETE_KEY -> new Change.Delete(readBytes(in));
            default -> throw new IOException("unknown change kind " + kind);
          });
    }
    return changes;
  }

  /// Reads entries of the store, not of the log: a part of a backup.
  private static List<Entry> readBackupEntries(Input in) throws IOException {
    int count = in.readInt();
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      entries.add(
          new Entry(
              readBytes(in),
              in.readValue(),
              in.readLong(),
              in.readLong(),
              in.readLong(),
              in.readLong()));
    }
    return entries;
  }

  private static Optional<Operation.RestoreEnd> readRestoreEnd(DataInputStream in)
      throws IOException {
    if (!in.readBoolean()) {
      return Optional.empty();
    }
    long revision = in.readLong();
    int count = in.readInt();
    SortedMap<Long, Long> leases = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      leases.put(in.readLong(), in.readLong());
    }
    return Optional.of(new Operation.RestoreEnd(revision, leases));
  }

  private static Bytes readBytes(DataInputStream in) throws IOException {
    byte[] bytes = new byte[readLength(in)];
    in.readFully(bytes);
    return Bytes.wrap(bytes);
  }

  private static int readLength(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > in.available()) {
      throw new IOException("invalid length " + length + " with " + in.available() + " bytes left");
    }
    return length;
  }
}
