package io.binnacle.backend.raft.peer.log;

import io.binnacle.backend.raft.codec.LogEntryCodec;
import io.binnacle.backend.raft.value.OpenValueFiles;
import io.binnacle.backend.raft.value.StoredValue;
import io.binnacle.backend.raft.value.ValueFile;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves new values from the heap to the log files that contain them.
///
/// A file is used once it is closed and all its entries are applied, since it cannot change after
/// that. The thread that applies the log does this work, so that it cannot fill the heap faster
/// than values leave it. Used only by that thread.
public final class LogValueOffloader {
  private static final Logger LOG = LoggerFactory.getLogger(LogValueOffloader.class);

  /// How often the log's directory is listed while one file is filled.
  private static final int CHECKS_PER_FILE = 4;

  /// The log does not split values.
  private static final int PIECE_BYTES = Integer.MAX_VALUE;

  /// An entry can wait for long in a store with few writes. It refers to its values weakly, so that
  /// one that is compacted meanwhile does not keep a deleted snapshot open.
  private record AppliedEntry(long index, List<WeakReference<StoredValue>> values) {
    /// Returns the values that are still needed and in no file, in their order.
    Queue<StoredValue> valuesInHeap() {
      Queue<StoredValue> inHeap = new ArrayDeque<>();
      for (WeakReference<StoredValue> reference : values) {
        StoredValue value = reference.get();
        if (value != null && value.isOnlyInHeap()) {
          inHeap.add(value);
        }
      }
      return inHeap;
    }
  }

  private final Path directory;
  private final long bytesPerCheck;
  private final OpenValueFiles files;
  private final Queue<AppliedEntry> waiting = new ArrayDeque<>();

  /// The values of the entry that is being applied.
  private final List<StoredValue> current = new ArrayList<>();

  private long bytesSinceCheck;

  /// @param directory the directory of the log files
  public LogValueOffloader(Path directory, LogLimits limits, OpenValueFiles files) {
    this.directory = directory;
    this.bytesPerCheck = limits.segmentBytes() / CHECKS_PER_FILE;
    this.files = files;
  }

  /// Returns the form in which the store keeps a value of the entry that is being applied.
  public Bytes add(Bytes value) {
    Bytes movable = OpenValueFiles.movable(value);
    StoredValue.of(movable).ifPresent(current::add);
    return movable;
  }

  /// Called when an entry is applied.
  public void applied(long index) {
    if (current.isEmpty()) {
      return;
    }
    waiting.add(new AppliedEntry(index, current.stream().map(WeakReference::new).toList()));
    current.forEach(value -> bytesSinceCheck += value.length());
    current.clear();
    if (bytesSinceCheck >= bytesPerCheck) {
      bytesSinceCheck = 0;
      try {
        moveToClosedFiles(index);
      } catch (IOException e) {
        LOG.atWarn()
            .setCause(e)
            .addKeyValue("directory", directory)
            .log(
                "cannot list the log files, so values stay in the heap until the next snapshot;"
                    + " if this repeats, check the disk and the limit of open files");
      }
    }
  }

  private void moveToClosedFiles(long applied) throws IOException {
    for (LogFile file : LogFile.list(directory)) {
      long last = file.last().orElse(Long.MAX_VALUE);
      if (last > applied) {
        return;
      }
      Queue<AppliedEntry> entries = new ArrayDeque<>();
      while (!waiting.isEmpty() && waiting.element().index() <= last) {
        AppliedEntry entry = waiting.remove();
        // A snapshot may have taken the values meanwhile, and replaced their file.
        if (entry.index() >= file.first() && !entry.valuesInHeap().isEmpty()) {
          entries.add(entry);
        }
      }
      if (!entries.isEmpty()) {
        try {
          moveTo(file, entries);
        } catch (IOException | RuntimeException e) {
          // The values stay in the heap until the next snapshot, which may be all that saves them.
          files.reportUnreadable(file.path(), new IOException(e.getMessage(), e));
        }
      }
    }
  }

  private void moveTo(LogFile file, Queue<AppliedEntry> entries) throws IOException {
    ValueFile target = files.open(file.path(), PIECE_BYTES);
    try (LogDataReader reader = new LogDataReader(file)) {
      for (AppliedEntry entry : entries) {
        LogDataReader.LogData data = reader.read(entry.index());
        Queue<StoredValue> values = entry.valuesInHeap();
        // The entry may have further values, which are too short, compacted, or of failed writes.
        LogEntryCodec.forEachValue(
            data.operations(),
            contents -> {
              if (!values.isEmpty() && values.element().hasInHeap(contents)) {
                long position = data.position() + contents.position();
                target.moveHere(values.remove(), new long[] {position});
              }
            });
      }
    }
  }
}
