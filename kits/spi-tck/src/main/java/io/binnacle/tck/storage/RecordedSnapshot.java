package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A snapshot in memory, which receives one from a store and supplies it to another.
final class RecordedSnapshot implements SnapshotSink {
  private final List<SnapshotHeader> headers = new ArrayList<>();
  private final List<Entry> entries = new ArrayList<>();

  static RecordedSnapshot of(StorageBackend backend) throws StorageException {
    RecordedSnapshot snapshot = new RecordedSnapshot();
    long revision = backend.maintenance().snapshot(snapshot);
    assertThat(revision).as("the result of snapshot()").isEqualTo(snapshot.header().revision());
    return snapshot;
  }

  @Override
  public void begin(SnapshotHeader header) {
    headers.add(header);
  }

  @Override
  public void add(Entry entry) {
    assertThat(headers).as("the headers before an entry").hasSize(1);
    entries.add(RecordingWatch.loaded(entry));
  }

  SnapshotHeader header() {
    assertThat(headers).as("the headers of the snapshot").hasSize(1);
    return headers.getFirst();
  }

  List<Entry> entries() {
    return entries;
  }

  SnapshotSource source() {
    return damagedAfter(Integer.MAX_VALUE);
  }

  /// Returns a source that fails after some entries. After all of them, it has a wrong checksum.
  SnapshotSource damagedAfter(int intactEntries) {
    return new SnapshotSource() {
      private int position;

      @Override
      public SnapshotHeader header() {
        return RecordedSnapshot.this.header();
      }

      @Override
      public Optional<Entry> next() throws StorageException {
        if (position == intactEntries) {
          throw new StorageException(StorageException.Code.CORRUPT, "the backup is damaged");
        }
        return position < entries.size() ? Optional.of(entries.get(position++)) : Optional.empty();
      }
    };
  }
}
