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
import java.util.Objects;
import java.util.Optional;

/// The log file to which Ratis appends. If it is deleted or replaced, Ratis keeps writing to a file
/// that no start will find. This class has it open as well, and so can put it back. Used by one
/// thread at a time.
final class OpenLogFile implements Closeable {
  private final Path path;
  private final long first;
  private final Object inode;

  /// Empty on Windows, which can neither delete nor rename an open file.
  private final Optional<InputStream> contents;

  private long size;

  /// @throws IOException also if Ratis has just closed the file
  OpenLogFile(LogFile file) throws IOException {
    this.path = file.path();
    this.first = file.first();
    BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
    this.inode = inode(attributes);
    this.size = attributes.size();
    this.contents =
        OpenValueFiles.SUPPORTED
            ? Optional.of(new FileInputStream(path.toFile()))
            : Optional.empty();
  }

  private Object inode(BasicFileAttributes attributes) {
    return Objects.requireNonNullElse(attributes.fileKey(), path);
  }

  /// Returns the size of the file; empty if it does not have its name any more.
  private Optional<Long> sizeInPlace() throws IOException {
    try {
      return Optional.of(Files.readAttributes(path, BasicFileAttributes.class))
          .filter(found -> inode(found).equals(inode))
          .map(BasicFileAttributes::size);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  Path path() {
    return path;
  }

  enum State {
    IN_PLACE,
    TRUNCATED,
    GONE
  }

  /// Only for the log's thread, because Ratis truncates the file before it renames it.
  State check() throws IOException {
    Optional<Long> found = sizeInPlace();
    if (found.isEmpty()) {
      return State.GONE;
    }
    size = Math.max(size, found.get());
    return found.get() < size ? State.TRUNCATED : State.IN_PLACE;
  }

  /// Returns whether the file is gone, and not because Ratis has closed and renamed it.
  boolean isLost() throws IOException {
    return sizeInPlace().isEmpty()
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
