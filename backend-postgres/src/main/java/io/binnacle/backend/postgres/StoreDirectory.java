package io.binnacle.backend.postgres;

import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The files that a server keeps in `DATA/store`. They also show the server that its data directory
/// is in use, so that it needs no `--init` or `--join` again.
record StoreDirectory(Path path) {
  private static final Pattern MARK = Pattern.compile("(\\S+) (\\d{1,18})( lost)?");

  /// Returns the ID of this server, which is created at the first call.
  String serverId() throws SpiException {
    Path file = path.resolve("server-id");
    Optional<String> existing = read(file);
    if (existing.isPresent()) {
      return existing.get();
    }
    String id = UUID.randomUUID().toString();
    write(file, id);
    return id;
  }

  /// Rejects any store but the recorded one. After a mistake in the URL, the server would otherwise
  /// serve an empty cluster, and kubelets would stop their pods.
  void requireStore(String id) throws SpiException {
    if (read(storeIdFile()).filter(recorded -> !recorded.equals(id)).isPresent()) {
      throw SpiException.misconfigured(
          "storage.postgres.url: the database does not contain the store that this server used"
              + " before; correct the URL, or delete "
              + storeIdFile()
              + " to use this database anyway");
    }
  }

  void recordStore(String id) throws SpiException {
    if (read(storeIdFile()).isEmpty()) {
      write(storeIdFile(), id);
    }
  }

  /// Reads `STORE-ID REVISION`, which `lost` may follow.
  Optional<RollbackDetector.Mark> mark() throws SpiException {
    Optional<String> text = read(markFile());
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Matcher fields = MARK.matcher(text.get());
    if (!fields.matches()) {
      throw SpiException.misconfigured(
          markFile() + ": does not contain a revision; delete the file");
    }
    return Optional.of(
        new RollbackDetector.Mark(
            fields.group(1), Long.parseLong(fields.group(2)), fields.group(3) != null));
  }

  void recordMark(RollbackDetector.Mark mark) throws SpiException {
    write(markFile(), mark.store() + " " + mark.revision() + (mark.isLost() ? " lost" : ""));
  }

  private Path markFile() {
    return path.resolve("highest-revision");
  }

  private Path storeIdFile() {
    return path.resolve("store-id");
  }

  private static Optional<String> read(Path file) throws SpiException {
    try {
      return Files.exists(file)
          ? Optional.of(Files.readString(file).strip()).filter(text -> !text.isEmpty())
          : Optional.empty();
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read: " + e);
    }
  }

  private void write(Path file, String text) throws SpiException {
    Path temporary = path.resolve(file.getFileName() + ".new");
    try {
      if (!Files.isDirectory(path)) {
        Files.createDirectories(path);
        forceNames(path.resolve(".."));
      }
      Files.writeString(
          temporary,
          text + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.SYNC,
          LinkOption.NOFOLLOW_LINKS);
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      forceNames(path);
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be written: " + e);
    }
  }

  /// Without this, a power failure can undo a rename, and with it the mark that detects rollbacks.
  private static void forceNames(Path directory) throws IOException {
    // Windows cannot open a directory as a file, nor can file systems in memory.
    FileSystem system = directory.getFileSystem();
    if (system.equals(FileSystems.getDefault())
        && system.supportedFileAttributeViews().contains("posix")) {
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }
}
