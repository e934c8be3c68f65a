package io.binnacle.backend.raft.snapshot;

import io.binnacle.backend.raft.machine.MemberRegistry;
import io.binnacle.backend.raft.machine.OperationId;
import io.binnacle.backend.raft.machine.RegisteredMember;
import io.binnacle.backend.raft.machine.StoreState;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.value.Bytes;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/// Decodes the state of the store from the rows of a snapshot, in their order. Used once, by one
/// thread.
final class StateReader {
  /// The first row.
  ///
  /// @param term the term of the last log entry that the snapshot covers
  /// @param index the index of that entry
  /// @param oldestRevision the oldest revision in the snapshot
  record Head(
      long term,
      long index,
      long oldestRevision,
      long compactedRevision,
      long quota,
      long lastLeaseId) {}

  private final Path path;
  private final TableReader table;
  private final EntryPlacement placement;

  /// The values that were stored in pieces. Entries refer to them by their position in this list.
  private final List<Bytes> splitValues = new ArrayList<>();

  StateReader(Path path, TableReader table, EntryPlacement placement) {
    this.path = path;
    this.table = table;
    this.placement = placement;
  }

  /// @throws DamagedSnapshotException also when the snapshot has a later format version
  Head readHead() throws IOException {
    if (!table.isIn(SnapshotSection.HEAD)) {
      throw new DamagedSnapshotException(path, "its header is missing");
    }
    ByteBuffer row = table.value();
    int version = row.getInt();
    if (version != SnapshotSection.VERSION) {
      throw new DamagedSnapshotException(
          path,
          "its format version is "
              + version
              + "; this release supports version "
              + SnapshotSection.VERSION);
    }
    long term = row.getLong();
    long index = row.getLong();
    long oldestRevision = row.getLong();
    long compactedRevision = row.getLong();
    long quota = row.getLong();
    long lastLeaseId = row.getLong();
    table.advance();
    return new Head(term, index, oldestRevision, compactedRevision, quota, lastLeaseId);
  }

  /// Reads everything after the head, and verifies it.
  StoreState readState(Head head) throws IOException {
    SortedMap<Long, Long> leases = new TreeMap<>();
    for (; table.isIn(SnapshotSection.LEASES); table.advance()) {
      leases.put(SnapshotSection.number(table.key()), table.value().getLong());
    }
    MemberRegistry registry = readRegistry();
    List<OperationId> applied = new ArrayList<>();
    for (; table.isIn(SnapshotSection.APPLIED); table.advance()) {
      ByteBuffer row = table.value();
      applied.add(new OperationId(new UUID(row.getLong(), row.getLong()), row.getLong()));
    }
    while (table.isIn(SnapshotSection.LONG_VALUES)) {
      splitValues.add(readSplitValue());
    }
    List<Entry> entries = new ArrayList<>();
    for (; table.isIn(SnapshotSection.ENTRIES); table.advance()) {
      entries.add(
          readEntry(Bytes.wrap(SnapshotSection.keyWithoutCode(table.key())), table.value()));
    }
    List<StoreRevision> revisions = new ArrayList<>();
    revisions.add(new StoreRevision(head.oldestRevision(), EntryTree.of(entries), List.of()));
    while (table.isIn(SnapshotSection.REVISIONS)) {
      StoreRevision last = revisions.getLast();
      StoreRevision next = readRevision(last.state());
      last.saveMemory(next);
      revisions.add(next);
    }
    table.verifyRows();
    return new StoreState(
        List.copyOf(revisions),
        head.compactedRevision(),
        Collections.unmodifiableSortedMap(leases),
        head.lastLeaseId(),
        head.quota(),
        registry,
        List.copyOf(applied));
  }

  private MemberRegistry readRegistry() throws IOException {
    SortedMap<String, RegisteredMember> members = new TreeMap<>();
    SortedSet<String> removed = new TreeSet<>();
    for (; table.isIn(SnapshotSection.MEMBERS); table.advance()) {
      String id = new String(SnapshotSection.keyWithoutCode(table.key()), StandardCharsets.UTF_8);
      byte[] bytes = readBytes(table.value(), table.value().remaining());
      DataInputStream row = new DataInputStream(new ByteArrayInputStream(bytes));
      if (row.readBoolean()) {
        members.put(id, new RegisteredMember(row.readUTF(), row.readUTF()));
      } else {
        removed.add(id);
      }
    }
    return new MemberRegistry(members, removed);
  }

  private Bytes readSplitValue() throws IOException {
    int length = table.value().getInt();
    if (length > Files.size(path)) {
      throw new DamagedSnapshotException(path, "a value is longer than the file");
    }
    ByteBuffer value = ByteBuffer.allocate(length);
    long[] positions = new long[SnapshotSection.pieces(length)];
    table.advance();
    for (int i = 0; i < positions.length; i++, table.advance()) {
      if (table.value().remaining() != Math.min(SnapshotSection.PIECE_BYTES, value.remaining())) {
        throw new DamagedSnapshotException(path, "a piece of a value has the wrong length");
      }
      positions[i] = table.valuePosition();
      value.put(table.value());
    }
    return placement.keep(value.flip(), positions);
  }

  /// @param before the state before the revision
  private StoreRevision readRevision(EntryTree before) throws IOException {
    long number = SnapshotSection.number(table.key());
    int count = table.value().getInt();
    table.advance();
    EntryTree tree = before;
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ByteBuffer row = table.value();
      boolean put = row.get() != 0;
      Bytes key = Bytes.wrap(readBytes(row, row.getInt()));
      Optional<Entry> previous = tree.get(key);
      if (put) {
        // One copy of the key for all versions.
        Entry entry = readEntry(previous.map(Entry::key).orElse(key), row);
        tree = tree.with(entry);
        events.add(new Event.Put(entry, previous));
      } else {
        tree = tree.without(key);
        events.add(new Event.Deleted(key, previous));
      }
      table.advance();
    }
    return new StoreRevision(number, tree, List.copyOf(events));
  }

  private Entry readEntry(Bytes key, ByteBuffer row) {
    long createRevision = row.getLong();
    long modRevision = row.getLong();
    long version = row.getLong();
    long leaseId = row.getLong();
    boolean inPieces = row.get() != 0;
    if (row.remaining() > SnapshotSection.PIECE_BYTES) {
      throw new IllegalArgumentException("a value is too long for its row");
    }
    Bytes value =
        inPieces
            ? splitValues.get(Math.toIntExact(row.getLong()))
            : placement.keep(row, new long[] {table.valuePosition() + row.position()});
    return placement.keep(new Entry(key, value, createRevision, modRevision, version, leaseId));
  }

  private static byte[] readBytes(ByteBuffer row, int length) {
    Objects.checkFromIndexSize(row.position(), length, row.limit());
    byte[] bytes = new byte[length];
    row.get(bytes);
    return bytes;
  }
}
