package io.binnacle.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Forces files and directories to the disk.
public final class Fsync {
  private Fsync() {}

  /// Forces the content of a file, or the names of the files in a directory. Forcing a file does
  /// not include its name.
  public static void force(Path path) throws IOException {
    // Windows cannot open a directory as a file, nor can file systems in memory.
    boolean opensDirectories =
        ReadAccess.HAS_POSIX_PERMISSIONS && path.getFileSystem().equals(FileSystems.getDefault());
    if (opensDirectories || !Files.isDirectory(path)) {
      try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }
}
