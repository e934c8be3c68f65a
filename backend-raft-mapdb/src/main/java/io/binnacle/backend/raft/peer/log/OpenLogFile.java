package io.binnacle.backend.raft.peer.log;

import io.binnacle.backend.raft.value.OpenValueFiles;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/// The log file to which Ratis appends. If it is deleted or replaced, Ratis keeps writing to a file
/// that no start will find. This class has it open as well, and so can put it back. Used by one
/// thread at a time.
final class OpenLogFile implements Closeable {
  private final Path path;
  private final long first;
  private final Optional<Object> inode;

  /// Empty on Windows, which can neither delete nor rename an open file.
  private final Optional<InputStream> contents;

  OpenLogFile(LogFile file) throws IOException {
    this.path = file.path();
    this.first = file.first();
    this.contents =
        OpenValueFiles.SUPPORTED
            ? Optional.of(new FileInputStream(path.toFile()))
            : Optional.empty();
    this.inode = inode(path);
  }

  /// Returns what identifies the file at a path; empty if there is none.
  private static Optional<Object> inode(Path path) throws IOException {
    try {
      Object key = Files.readAttributes(path, BasicFileAttributes.class).fileKey();
      return Optional.of(key == null ? path : key);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  Path path() {
    return path;
  }

  boolean isInPlace() throws IOException {
    return inode(path).equals(inode);
  }

  /// Returns whether the file is gone, and not because Ratis has closed and renamed it.
  boolean isLost() throws IOException {
    return !isInPlace()
        && LogFile.list(path.resolveSibling("")).stream()
            .noneMatch(
                file -> file.first() > first || (file.first() == first && file.last().isPresent()));
  }

  /// Writes the file again under its name. Ratis does not append to that copy. Called at most once.
  void restore() throws IOException {
    if (contents.isPresent()) {
      DamagedPath.replace(path, contents.get()::transferTo);
    }
  }

  @Override
  public void close() throws IOException {
    if (contents.isPresent()) {
      contents.get().close();
    }
  }
}
