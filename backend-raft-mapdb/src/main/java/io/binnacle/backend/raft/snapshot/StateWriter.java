package io.binnacle.backend.raft.snapshot;

import io.binnacle.backend.raft.machine.OperationId;
import io.binnacle.backend.raft.machine.RegisteredMember;
import io.binnacle.backend.raft.machine.StoreState;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/// Encodes the state of the store as the rows of a snapshot, one after the other. Used once, by one
/// thread.
final class StateWriter {
  private final TableWriter table;
  private final StoreState state;
  private final List<ChangeBatch> changes;
  private final SnapshotValuePositions values = new SnapshotValuePositions();

  /// The value of the current row.
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  private final DataOutputStream row = new DataOutputStream(bytes);

  /// The number of the next value that is too long for one row.
  private long nextSplitValue;

  StateWriter(TableWriter table, SnapshotContents contents) {
    this.table = table;
    this.state = contents.base();
    this.changes = contents.changes();
  }

  SnapshotValuePositions write(long term, long index) throws IOException {
    writeHead(term, index);
    for (Map.Entry<Long, Long> lease : state.leaseTtls().entrySet()) {
      row.writeLong(lease.getValue());
      endRow(SnapshotSection.LEASES.key(lease.getKey()));
    }
    SortedSet<String> memberIds = new TreeSet<>(state.registry().removed());
    memberIds.addAll(state.registry().members().keySet());
    for (String id : memberIds) {
      RegisteredMember entry = state.registry().members().get(id);
      row.writeBoolean(entry != null);
      if (entry != null) {
        row.writeUTF(entry.name());
        row.writeUTF(entry.address());
      }
      endRow(SnapshotSection.MEMBERS.key(id.getBytes(StandardCharsets.UTF_8)));
    }
    long position = 0;
    for (OperationId id : state.appliedOperations()) {
      row.writeLong(id.client().getMostSignificantBits());
      row.writeLong(id.client().getLeastSignificantBits());
      row.writeLong(id.sequence());
      endRow(SnapshotSection.APPLIED.key(position++));
    }
    visitAll(this::writePieces, (_, _, event) -> writePieces(event));
    // The second pass visits the same values in the same order, and so assigns them the same
    // numbers.
    nextSplitValue = 0;
    visitAll(
        entry -> endRowWithEntry(SnapshotSection.ENTRIES.key(entry.key().unsafeArray()), entry),
        this::writeEvent);
    table.finish();
    return values;
  }

  private void writeHead(long term, long index) throws IOException {
    row.writeInt(SnapshotSection.VERSION);
    row.writeLong(term);
    row.writeLong(index);
    row.writeLong(state.revisions().getFirst().number());
    row.writeLong(state.compactedRevision());
    row.writeLong(state.quota());
    row.writeLong(state.lastLeaseId());
    endRow(SnapshotSection.HEAD.key());
  }

  private interface EntryVisitor {
    void visit(Entry entry) throws IOException;
  }

  private interface EventVisitor {
    /// @param eventIndex the event's position in the revision
    void visit(ChangeBatch batch, int eventIndex, Event event) throws IOException;
  }

  /// Visits the entries of the oldest revision, then the events of the later ones.
  private void visitAll(EntryVisitor entries, EventVisitor events) throws IOException {
    try {
      for (Entry entry : state.revisions().getFirst().state()) {
        entries.visit(entry);
      }
      for (ChangeBatch batch : changes) {
        for (int i = 0; i < batch.events().size(); i++) {
          events.visit(batch, i, batch.events().get(i));
        }
      }
    } catch (UncheckedIOException e) {
      // A value could not be read from its file.
      throw e.getCause();
    }
  }

  private void writePieces(Event event) throws IOException {
    if (event instanceof Event.Put put) {
      writePieces(put.entry());
    }
  }

  /// Writes the value of an entry in pieces, if it is too long for one row.
  private void writePieces(Entry entry) throws IOException {
    Bytes value = entry.value();
    if (value.length() <= SnapshotSection.PIECE_BYTES) {
      return;
    }
    long number = nextSplitValue++;
    row.writeInt(value.length());
    endRow(SnapshotSection.LONG_VALUES.key(number));
    values.add(value, table.rows());
    byte[] array = value.unsafeArray(); // Once: it may have to be loaded.
    int piece = 0;
    for (int from = 0; from < value.length(); from += SnapshotSection.PIECE_BYTES) {
      int to = Math.min(value.length(), from + SnapshotSection.PIECE_BYTES);
      table.put(
          SnapshotSection.LONG_VALUES.key(number, piece++), Arrays.copyOfRange(array, from, to));
    }
  }

  private void writeEvent(ChangeBatch batch, int eventIndex, Event event) throws IOException {
    if (eventIndex == 0) {
      row.writeInt(batch.events().size());
      endRow(SnapshotSection.REVISIONS.key(batch.revision()));
    }
    row.writeBoolean(event instanceof Event.Put);
    row.writeInt(event.key().length());
    row.write(event.key().unsafeArray());
    byte[] key = SnapshotSection.REVISIONS.key(batch.revision(), eventIndex);
    if (event instanceof Event.Put put) {
      endRowWithEntry(key, put.entry());
    } else {
      endRow(key);
    }
  }

  private void endRowWithEntry(byte[] key, Entry entry) throws IOException {
    row.writeLong(entry.createRevision());
    row.writeLong(entry.modRevision());
    row.writeLong(entry.version());
    row.writeLong(entry.leaseId());
    boolean inPieces = entry.value().length() > SnapshotSection.PIECE_BYTES;
    row.writeBoolean(inPieces);
    if (inPieces) {
      row.writeLong(nextSplitValue++);
      endRow(key);
    } else {
      values.add(entry.value(), table.rows());
      endRow(key, entry.value());
    }
  }

  /// Adds the current row to the table, and begins a new one.
  private void endRow(byte[] key) throws IOException {
    endRow(key, Bytes.empty());
  }

  private void endRow(byte[] key, Bytes tail) throws IOException {
    table.put(key, bytes.toByteArray(), tail);
    bytes.reset();
  }
}
