package io.binnacle.backend.raft.peer.log;

import io.binnacle.backend.raft.value.OpenValueFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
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
  private final LogFile file;
  private final Object inode;

  /// Empty on Windows, which can neither delete nor rename an open file.
  private final Optional<RandomAccessFile> contents;

  /// The last entry that [#reaches] has looked at, and where it begins.
  private long index;

  private long position = LogFile.HEADER_BYTES;

  /// @throws IOException also if Ratis has just closed the file
  OpenLogFile(LogFile file) throws IOException {
    this.file = file;
    this.index = file.first();
    this.inode = inode(file.path());
    this.contents =
        OpenValueFiles.SUPPORTED
            ? Optional.of(new RandomAccessFile(file.path().toFile(), "r"))
            : Optional.empty();
  }

  private static Object inode(Path path) throws IOException {
    return Objects.requireNonNullElse(
        Files.readAttributes(path, BasicFileAttributes.class).fileKey(), path);
  }

  Path path() {
    return file.path();
  }

  boolean isInPlace() throws IOException {
    try {
      return inode(path()).equals(inode);
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /// Returns whether the file is gone, and not because Ratis has closed and renamed it.
  boolean isLost() throws IOException {
    return !isInPlace()
        && LogFile.list(path().resolveSibling("")).stream()
            .noneMatch(
                other ->
                    other.first() > file.first()
                        || (other.first() == file.first() && other.last().isPresent()));
  }

  /// Returns false if the file was truncated or overwritten before an entry that was flushed. Its
  /// size does not show that, because Ratis fills it with zeros again.
  boolean reaches(long flushed) throws IOException {
    byte[] head = new byte[Long.BYTES];
    while (contents.isPresent() && index <= flushed) {
      contents.get().seek(position);
      ByteBuffer bytes = ByteBuffer.wrap(head, 0, Math.max(0, contents.get().read(head)));
      Optional<LogFrame.Length> length =
          LogFrame.length(bytes, 0).filter(found -> LogFrame.beginsWithTerm(bytes, found));
      if (length.isEmpty() || index == flushed) {
        return length.isPresent();
      }
      position += length.get().frameEnd();
      index++;
    }
    return true;
  }

  /// Writes the file again under its name. Ratis does not append to that copy.
  void restore() throws IOException {
    if (contents.isPresent()) {
      contents.get().seek(0);
      ReplacementFile.replace(
          path(), Channels.newInputStream(contents.get().getChannel())::transferTo);
    }
  }

  @Override
  public void close() throws IOException {
    if (contents.isPresent()) {
      contents.get().close();
    }
  }
}
