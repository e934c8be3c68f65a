package io.binnacle.backend.raft.snapshot;

import io.binnacle.files.FileStamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Lists the snapshots of a directory, and reads it again only if it may have changed. Ratis asks
/// three times for each append. It also changes the directory by itself, so only the file system
/// can tell whether a list is current. Thread-safe.
final class SnapshotListCache {
  private final Path directory;
  private final LongSupplier nanoTime;
  private volatile Listing last = new Listing(FileStamp.NONE, List.of());

  private record Attributes(@Nullable Object inode, FileTime modified) {}

  private record Listing(FileStamp stamp, List<SnapshotFile> files) {}

  SnapshotListCache(Path directory, LongSupplier nanoTime) {
    this.directory = directory;
    this.nanoTime = nanoTime;
  }

  /// Returns the files, the newest last.
  List<SnapshotFile> files() throws IOException {
    BasicFileAttributes read = Files.readAttributes(directory, BasicFileAttributes.class);
    Attributes attributes = new Attributes(read.fileKey(), read.lastModifiedTime());
    Listing listing = last;
    if (!listing.stamp().isCurrent(attributes)) {
      FileStamp stamp = listing.stamp().next(attributes, nanoTime.getAsLong());
      listing = new Listing(stamp, List.copyOf(SnapshotFile.list(directory)));
      last = listing;
    }
    return listing.files();
  }
}
