package io.binnacle.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.UUID;

/// Writes files atomically and durably: a crash leaves either the complete new file or what was
/// there before.
public final class DurableFile {
  private DurableFile() {}

  /// Writes the content of a file.
  @FunctionalInterface
  public interface Contents {
    void writeTo(OutputStream out) throws IOException;
  }

  /// Writes a file. An existing file is replaced once the new one is complete.
  public static void write(Path file, ReadAccess readAccess, String text) throws IOException {
    write(
        file,
        file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".new"),
        readAccess,
        out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  /// Writes a file that only its owner can read. The file must have a single writer: its temporary
  /// name is always `NAME.tmp`, so that the next write removes what a crash left behind.
  public static void writePrivate(Path file, Contents contents) throws IOException {
    write(file, file.resolveSibling(file.getFileName() + ".tmp"), ReadAccess.OWNER, contents);
  }

  /// Writes text as [#writePrivate(Path, Contents)] does.
  public static void writePrivate(Path file, String text) throws IOException {
    writePrivate(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
  }

  /// Deletes a file if it exists, so that a crash does not bring it back.
  public static void delete(Path file) throws IOException {
    if (Files.deleteIfExists(file)) {
      Fsync.force(DurableDirectory.parentOf(file));
    }
  }

  /// Writes a file whose content is too long for a String.
  ///
  /// @param unfinished the file's temporary path until it is complete, in the same directory. Until
  ///   then only the owner can read it
  public static void write(Path file, Path unfinished, ReadAccess readAccess, Contents contents)
      throws IOException {
    Files.deleteIfExists(unfinished);
    try {
      try (FileChannel channel =
          FileChannel.open(
              unfinished,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              ReadAccess.OWNER.fileAttributes())) {
        contents.writeTo(Channels.newOutputStream(channel));
        readAccess.applyTo(unfinished);
        channel.force(true);
      }
      Files.move(
          unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
    }
    Fsync.force(DurableDirectory.parentOf(file));
  }
}
