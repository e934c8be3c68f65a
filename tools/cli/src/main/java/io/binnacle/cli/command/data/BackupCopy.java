package io.binnacle.cli.command.data;

import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.BackupOutput;
import io.binnacle.cluster.backup.RecoveryFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.util.Optional;

/// Writes a download as a backup file, while its snapshot is read. Confined to one thread.
final class BackupCopy extends InputStream {
  private final String server;
  private final BackupInput input;
  private final BackupOutput output;

  /// A reader of the snapshot takes a failure for another format, so it is kept for [#copyRest].
  private Optional<IOException> failure = Optional.empty();

  BackupCopy(
      String server,
      BackupInput input,
      OutputStream to,
      Optional<BackupKey> key,
      Optional<RecoveryFiles> files)
      throws IOException {
    this.server = server;
    this.input = input;
    this.output = new BackupOutput(to, input.header(), key, files, new SecureRandom());
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    if (failure.isPresent()) {
      throw failure.get();
    }
    try {
      int read = download(buffer, offset, length);
      if (read > 0) {
        output.write(buffer, offset, read);
      }
      return read;
    } catch (IOException e) {
      failure = Optional.of(e);
      throw e;
    }
  }

  /// An error names the server, not the file that is written.
  private int download(byte[] buffer, int offset, int length) throws IOException {
    try {
      return input.read(buffer, offset, length);
    } catch (IOException e) {
      BackupException named = BackupException.of(server, e);
      throw new IOException(named.getMessage(), named);
    }
  }

  void copyRest() throws IOException {
    transferTo(OutputStream.nullOutputStream());
  }

  /// Completes the file.
  void finish() throws IOException {
    copyRest();
    output.finish(input.revision());
  }
}
