package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A snapshot file, named by the log position that it covers.
///
/// @param term the term of the last log entry that the snapshot covers
/// @param index the index of that entry
public record SnapshotFile(Path path, long term, long index) implements Comparable<SnapshotFile> {
  /// Differs from the names of Ratis' own snapshots, so that Ratis leaves these files alone.
  private static final Pattern NAME =
      Pattern.compile("snapshot-([0-9a-f]{16})-([0-9a-f]{16})\\.mapdb");

  private static final Comparator<SnapshotFile> ORDER =
      Comparator.comparingLong(SnapshotFile::term)
          .thenComparingLong(SnapshotFile::index)
          .thenComparing(SnapshotFile::path);

  /// Returns the file for a log position. The names of the files sort in the order of their
  /// positions.
  static SnapshotFile in(Path directory, long term, long index) {
    String name = "snapshot-%016x-%016x.mapdb".formatted(term, index);
    return new SnapshotFile(directory.resolve(name), term, index);
  }

  /// Reads the position from a file's name.
  ///
  /// @return empty when it is not the name of a snapshot
  static Optional<SnapshotFile> of(Path path) {
    Matcher name = NAME.matcher(String.valueOf(path.getFileName()));
    return name.matches()
        ? Optional.of(
            new SnapshotFile(
                path,
                Long.parseUnsignedLong(name.group(1), 16),
                Long.parseUnsignedLong(name.group(2), 16)))
        : Optional.empty();
  }

  /// Whether both cover the same log entries. Their paths may be spelled differently.
  boolean hasSamePosition(SnapshotFile other) {
    return term == other.term && index == other.index;
  }

  @Override
  public int compareTo(SnapshotFile other) {
    return ORDER.compare(this, other);
  }

  /// Returns the snapshots in a directory, the oldest first.
  static List<SnapshotFile> list(Path directory) throws IOException {
    List<SnapshotFile> files = new ArrayList<>();
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory)) {
      for (Path path : paths) {
        of(path).ifPresent(files::add);
      }
    }
    files.sort(null);
    return files;
  }
}
