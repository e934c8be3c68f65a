package io.binnacle.cluster.backup;

import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Writes and opens backup files. A file exists only when it is complete and on disk, and only its
/// owner can read it, since it contains all Secrets.
public final class BackupFile {
  /// The suffix of a file that is still being written.
  public static final String UNFINISHED_SUFFIX = ".tmp";

  private BackupFile() {}

  /// Writes a file, replacing an existing one when the new one is complete.
  public static void write(Path file, DurableFile.Contents contents) throws IOException {
    Path unfinished = file.resolveSibling(file.getFileName() + UNFINISHED_SUFFIX);
    DurableFile.write(file, unfinished, ReadAccess.OWNER, contents);
  }

  /// Reads the header of a backup file, which needs no key. The rest of the file is not checked.
  public static BackupHeader readHeader(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return BackupHeader.read(in).header();
    }
  }

  /// Whether a backup is encrypted, but not with this key. Reads only the header.
  public static boolean needsOtherKey(Path file, BackupKey key) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return BackupHeader.read(in).encryption().filter(check -> !key.matches(check)).isPresent();
    }
  }

  /// Opens a backup file.
  public static BackupInput open(Path file, Optional<BackupKey> key) throws IOException {
    InputStream in = Files.newInputStream(file);
    try {
      return new BackupInput(in, key);
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }
}
