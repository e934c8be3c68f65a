package io.binnacle.cli.datadirectory;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.join.ClusterJoin;
import io.binnacle.cli.join.WaitReason;
import io.binnacle.cluster.maintenance.BackupIdentity;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.files.ReadAccess;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.server.storage.StoreOnlyData;
import io.binnacle.settings.ownership.DirectoryTrust;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The data directory of a server, locked by this process.
///
/// The lock is a file lock on `lock`, which also contains the process ID; the operating system
/// releases it when the process ends. An ephemeral directory is marked by a file, so that the next
/// server can remove what a killed one left.
public final class DataDirectory implements AutoCloseable {
  static final String STORE_NAME = "store.name";

  private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);
  private static final String LOCK = "lock";
  private static final String EPHEMERAL = "ephemeral";

  /// The position of the only byte that is locked. It is far behind the text of the file, so that
  /// other processes can read the text while the lock is held.
  private static final long LOCKED_BYTE = Long.MAX_VALUE - 1;

  private final Path path;
  private final boolean ephemeral;
  private final FileChannel channel;
  private final FileLock lock;

  private DataDirectory(Path path, boolean ephemeral, FileChannel channel, FileLock lock) {
    this.path = path;
    this.ephemeral = ephemeral;
    this.channel = channel;
    this.lock = lock;
  }

  /// Opens a directory whose data is kept, as [#open(Path, boolean, String)] does.
  public static DataDirectory open(Path path, String source) throws StartException {
    return open(path, /* ephemeral= */ false, source);
  }

  /// Creates the directory if necessary and locks it.
  ///
  /// @param source the flag, variable or key that sets the path, for messages, e.g. `--data-dir`
  /// @throws StartException when another process holds the lock, when the directory cannot be
  ///   written, or when it is to be ephemeral and has other data
  public static DataDirectory open(Path path, boolean ephemeral, String source)
      throws StartException {
    DirectoryTrust.requireNoForeignLinks(path);
    // Even in the user's own directory, which may come from an archive or a cloned repository.
    if (Files.isSymbolicLink(path.resolve(LOCK))) {
      throw CommandErrors.usage(path.resolve(LOCK) + ": is a symlink; remove it");
    }
    FileChannel channel;
    try {
      DurableDirectory.make(path, ReadAccess.OWNER);
      channel =
          FileChannel.open(
              path.resolve(LOCK),
              StandardOpenOption.CREATE,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              LinkOption.NOFOLLOW_LINKS);
    } catch (IOException e) {
      throw unusable(source, path, e);
    }
    try {
      FileLock lock = tryLock(channel);
      if (lock == null) {
        String owner = readProcessId(channel);
        throw CommandErrors.failure(
            source + " " + path + ": in use by process " + (owner.isEmpty() ? "unknown" : owner));
      }
      channel.truncate(0);
      channel.write(utf8(ProcessHandle.current().pid() + "\n"), 0);
      WaitReason.clear(path);
      prepare(path, ephemeral, source);
      settleSwap(path);
      finishRestore(path);
      restrictAccess(path);
      return new DataDirectory(path, ephemeral, channel, lock);
    } catch (IOException e) {
      throw closeAndReturn(channel, unusable(source, path, e));
    } catch (StartException e) {
      throw closeAndReturn(channel, e);
    }
  }

  /// Whether a process uses the directory. Changes nothing in it.
  public static boolean isLocked(Path path) throws StartException {
    try (FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.READ)) {
      return channel.tryLock(LOCKED_BYTE, 1, /* shared= */ true) == null;
    } catch (NoSuchFileException e) {
      return false;
    } catch (OverlappingFileLockException e) {
      return true;
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  /// Returns what the running server of a directory waits for before it can respond to commands.
  public static Optional<String> waitReason(Path path) throws StartException {
    // The file first, since a test of the lock can make a starting server fail to take it.
    Optional<String> reason = WaitReason.read(path);
    return reason.isPresent() && isLocked(path) ? reason : Optional.empty();
  }

  private static void settleSwap(Path path) throws IOException {
    new StoreSwap(path)
        .settle()
        .ifPresent(
            previous ->
                LOG.atWarn()
                    .addKeyValue("previous", previous)
                    .log(
                        "finished an interrupted migration or recovery; the store is the new one"));
  }

  private static void finishRestore(Path path) throws IOException {
    StagedRestore restore = new StagedRestore(path);
    if (restore.isDecided()) {
      restore.finish();
      LOG.atWarn()
          .addKeyValue("directory", path)
          .log("finished an interrupted restore or import; the store is complete");
    }
  }

  /// Restricts access to the store, which contains all Secrets, regardless of how its directory was
  /// created. The permissions of the data directory itself are the administrator's.
  private static void restrictAccess(Path path) throws IOException {
    DurableDirectory.permissionsIfShared(path)
        .ifPresent(
            permissions ->
                LOG.atWarn()
                    .addKeyValue("directory", path)
                    .addKeyValue("permissions", permissions)
                    .log("other users can access the data directory; restrict it with chmod 700"));
    Path store = OfflineStore.directory(path);
    DurableDirectory.make(store, ReadAccess.OWNER);
    try {
      DurableDirectory.restrictToOwner(store);
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("directory", store)
          .setCause(e)
          .log("cannot restrict access to the store; other users may be able to read it");
    }
  }

  private static StartException closeAndReturn(FileChannel channel, StartException failure) {
    try {
      channel.close();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
    return failure;
  }

  private static void prepare(Path path, boolean ephemeral, String source)
      throws IOException, StartException {
    if (isLeftover(path)) {
      removeContent(path);
    }
    if (!ephemeral) {
      return;
    }
    if (hasData(path)) {
      throw notEmpty(path, source);
    }
    Files.createFile(path.resolve(EPHEMERAL));
  }

  static StartException notEmpty(Path path, String source) {
    return CommandErrors.usage(
        "--ephemeral: "
            + source
            + " "
            + path
            + " contains persistent data; specify an empty directory or omit --data-dir");
  }

  /// Whether an ephemeral server was killed and left its data there; the next server removes it.
  public static boolean isLeftover(Path path) {
    return Files.exists(path.resolve(EPHEMERAL));
  }

  static boolean hasData(Path path) throws IOException {
    try (Stream<Path> entries = Files.list(path)) {
      return entries.anyMatch(entry -> !entry.endsWith(LOCK));
    }
  }

  public Path path() {
    return path;
  }

  /// Keeps the keys out of a repository: the default directory is in the working directory. A file
  /// that the user has written stays.
  static void ignoreInGit(Path path) throws IOException {
    Path file = path.resolve(".gitignore");
    if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      DurableFile.write(file, ReadAccess.EVERYBODY, "*\n");
    }
  }

  /// Records the name of the store that uses the directory. Rejects any other store, which would
  /// find no data and start empty next to the existing files.
  ///
  /// @param source the flag, variable or key that names the store, for messages, e.g. `--store`
  /// @throws StartException when the directory has the data of another store
  public void recordStore(String store, String source) throws StartException {
    requireStore(store, source);
    Path name = path.resolve(STORE_NAME);
    try {
      ignoreInGit(path);
      if (!hasStore(path)) {
        new BackupIdentity(path).forgetIds();
      }
      if (!Files.exists(name) || !Files.readString(name).equals(store + "\n")) {
        DurableFile.write(name, ReadAccess.EVERYBODY, store + "\n");
      }
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  /// Checks that the directory has no data of another store, without changing it.
  ///
  /// @throws StartException when it has data of another store
  public void requireStore(String store, String source) throws StartException {
    requireStore(path, store, source);
  }

  /// Checks that a directory has no data of another store, and no unfinished restore. The directory
  /// need not be locked.
  static void requireStore(Path path, String store, String source) throws StartException {
    new StagedRestore(path).requireNotInterrupted();
    String existingStore = storeIn(path, store);
    if (!existingStore.equals(store)) {
      throw CommandErrors.usage(
          source
              + " "
              + store
              + ": "
              + path
              + " already uses the store "
              + existingStore
              + "; use --store "
              + existingStore
              + " or another directory");
    }
  }

  /// Records in a new directory whether its server is store-only, and rejects a start with the
  /// Kubernetes API on the data of such a server. A store-only server itself checks data that is
  /// not marked, since only the keys tell what a restored store is.
  public void recordSort(boolean storeOnly) throws StartException {
    if (isInUse(path)) {
      requireSort(path, storeOnly);
    } else if (storeOnly) {
      StoreOnlyData.mark(path);
    } else {
      StoreOnlyData.unmark(path);
    }
  }

  /// Checks that a server with the Kubernetes API does not get the data of a store-only server. The
  /// directory need not be locked.
  static void requireSort(Path path, boolean storeOnly) throws StartException {
    if (!storeOnly && StoreOnlyData.isMarked(path) && isInUse(path)) {
      throw StoreOnlyData.needsStoreOnly(path);
    }
  }

  private static boolean isInUse(Path path) throws StartException {
    return hasStore(path) || ClusterJoin.hasRecord(path);
  }

  /// Whether a directory has a store, or will have one when it is locked. No lock is needed.
  public static boolean hasStore(Path path) throws StartException {
    return OfflineStore.exists(path)
        || new StoreSwap(path).isDecided()
        || new StagedRestore(path).isDecided();
  }

  static StartException unreadable(Path path, IOException e) {
    return CommandErrors.failure(path + ": cannot be used: " + FileErrors.reason(e, path), e);
  }

  /// Returns the store whose data a directory contains; no lock is needed. Earlier releases did not
  /// record the name; in their directories the built-in stores are recognized by their files.
  ///
  /// @param fallback the result when there is no data or its store is unknown
  public static String storeIn(Path path, String fallback) throws StartException {
    if (!hasStore(path)) {
      return fallback;
    }
    Path name =
        new StoreSwap(path)
            .pendingName()
            .or(new StagedRestore(path)::pendingName)
            .orElse(path.resolve(STORE_NAME));
    try {
      // After a power failure the file may be empty or cut off.
      String recorded = Files.exists(name) ? Files.readString(name) : "";
      if (recorded.endsWith("\n") && !recorded.isBlank()) {
        return recorded.strip();
      }
    } catch (IOException e) {
      throw unreadable(path, e);
    }
    Path files = OfflineStore.directory(path);
    if (Files.exists(files.resolve("tables.mv.db"))) {
      return "h2";
    }
    return Files.exists(files.resolve("member")) ? "raft-mapdb" : fallback;
  }

  /// Releases the lock; removes an ephemeral directory.
  @Override
  public void close() throws IOException {
    if (ephemeral) {
      removeContent(path);
    }
    lock.release();
    channel.close();
    if (ephemeral) {
      Files.deleteIfExists(path.resolve(LOCK));
      Files.deleteIfExists(path);
    }
  }

  /// Removes everything but the lock. The marker is removed last, so that an interrupted removal is
  /// continued.
  private static void removeContent(Path path) throws IOException {
    Files.walkFileTree(
        path,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (!file.equals(path.resolve(LOCK)) && !file.equals(path.resolve(EPHEMERAL))) {
              Files.delete(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure)
              throws IOException {
            if (failure != null) {
              throw failure;
            }
            if (!folder.equals(path)) {
              Files.delete(folder);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    Files.deleteIfExists(path.resolve(EPHEMERAL));
  }

  private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock(LOCKED_BYTE, 1, false);
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }

  private static String readProcessId(FileChannel channel) throws IOException {
    ByteBuffer text = ByteBuffer.allocate(32);
    channel.read(text, 0);
    return new String(text.array(), 0, text.position(), StandardCharsets.UTF_8).strip();
  }

  private static ByteBuffer utf8(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  public static StartException unusable(String source, Path path, IOException e) {
    String message = source + " " + path + ": cannot be used: " + FileErrors.reason(e, path);
    // Service managers restart after a failure, but not after an error in the configuration.
    return e instanceof FileSystemException failure && FileErrors.isStateOfDisk(failure)
        ? CommandErrors.failure(message, e)
        : CommandErrors.usage(message, e);
  }
}
