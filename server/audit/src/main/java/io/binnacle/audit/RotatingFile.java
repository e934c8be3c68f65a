package io.binnacle.audit;

import io.binnacle.audit.AuditOptions.Rotation;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.FileErrors;
import io.binnacle.files.Fsync;
import io.binnacle.files.OutputPath;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A log file that is renamed when it is full, so that a new one begins. Old files have the time in
/// their names, as with kube-apiserver: `audit-2026-01-31T23-59-59.000.log`. Only the owner can
/// read the files.
final class RotatingFile implements LogBackend.LineWriter {
  private static final Logger LOG = LoggerFactory.getLogger(RotatingFile.class);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS");
  private static final String COMPRESSED = ".gz";

  private final Path file;
  private final Rotation rotation;
  private final Clock clock;
  private final ReentrantLock cleaning = new ReentrantLock();

  /// The size in bytes at which a new file begins; 0 for no limit.
  private final long limit;

  private OutputStream out;
  private long size;

  /// Whether the last write failed, so that a part of a line may be in the file.
  private boolean endsWithinLine;

  private boolean closed;

  /// @throws IOException when the file cannot be written
  RotatingFile(Path file, Rotation rotation, Clock clock) throws IOException {
    this.rotation = rotation;
    this.clock = clock;
    Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElseThrow();
    if (!Files.exists(folder)) {
      Files.createDirectories(folder, ownerOnly(folder, "rwx------"));
    }
    // Rotation renames the target of a symlink, and never a device or a pipe.
    OutputPath output = OutputPath.resolve(file);
    this.file = output.target();
    this.limit = output.type() == OutputPath.Type.FILE ? (long) rotation.maxMegabytes() << 20 : 0;
    // Opens the path as specified, so that the system's restrictions on following symlinks apply.
    this.out = open(file);
    this.size = Files.size(this.file);
  }

  private static OutputStream open(Path file) throws IOException {
    if (!Files.exists(file)) {
      FileChannel.open(
              file,
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
              ownerOnly(file, "rw-------"))
          .close();
    }
    // Not a channel: an interrupted thread that writes to one closes it for all others.
    return Files.newOutputStream(file, StandardOpenOption.APPEND);
  }

  private static FileAttribute<?>[] ownerOnly(Path path, String permissions) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  @Override
  public synchronized void write(byte[] lines) throws IOException {
    if (closed) {
      throw new IOException("the server is stopping");
    }
    if (limit > 0 && size > 0 && size + lines.length > limit) {
      rotate();
    }
    if (endsWithinLine) {
      out.write('\n');
    }
    endsWithinLine = true;
    out.write(lines);
    endsWithinLine = false;
    size += lines.length;
  }

  private void rotate() throws IOException {
    if (Files.exists(file)) {
      Files.move(file, backupName());
    }
    OutputStream full = out;
    out = open(file);
    size = Files.size(file);
    endsWithinLine = false;
    full.close();
    Thread.ofVirtual().name("audit-log-rotation").start(this::clean);
  }

  private Path backupName() {
    Instant time = clock.instant();
    Path name = backupName(time);
    while (Files.exists(name)) {
      time = time.plusMillis(1);
      name = backupName(time);
    }
    return name;
  }

  private Path backupName(Instant time) {
    return file.resolveSibling(
        prefix() + TIME.format(LocalDateTime.ofInstant(time, ZoneOffset.UTC)) + extension());
  }

  private String prefix() {
    String name = String.valueOf(file.getFileName());
    return name.substring(0, name.length() - extension().length()) + "-";
  }

  private String extension() {
    String name = String.valueOf(file.getFileName());
    int dot = name.lastIndexOf('.');
    return dot < 0 ? "" : name.substring(dot);
  }

  /// An old log file.
  private record Backup(Path path, Instant time) {}

  /// Removes old files that are too many or too old, and compresses the others.
  private void clean() {
    cleaning.lock();
    try {
      Instant oldest =
          rotation.maxDays() == 0
              ? Instant.MIN
              : clock.instant().minus(Duration.ofDays(rotation.maxDays()));
      List<Backup> backups = backups();
      for (int i = 0; i < backups.size(); i++) {
        Backup backup = backups.get(i);
        boolean isOneTooMany = rotation.maxFiles() > 0 && i >= rotation.maxFiles();
        if (isOneTooMany || backup.time().isBefore(oldest)) {
          Files.deleteIfExists(backup.path());
        } else if (rotation.compress() && !backup.path().toString().endsWith(COMPRESSED)) {
          compress(backup.path());
        }
      }
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("reason", FileErrors.reason(e))
          .log("cannot remove or compress old audit logs");
    } finally {
      cleaning.unlock();
    }
  }

  /// The old files, the newest first.
  private List<Backup> backups() throws IOException {
    List<Backup> backups = new ArrayList<>();
    try (Stream<Path> siblings = Files.list(file.resolveSibling(""))) {
      siblings.forEach(path -> backupOf(path).ifPresent(backups::add));
    }
    backups.sort(Comparator.comparing(Backup::time).reversed());
    return backups;
  }

  private Optional<Backup> backupOf(Path path) {
    String name = String.valueOf(path.getFileName());
    if (name.endsWith(COMPRESSED)) {
      name = name.substring(0, name.length() - COMPRESSED.length());
    }
    if (!name.startsWith(prefix())
        || !name.endsWith(extension())
        || name.length() < prefix().length() + extension().length()) {
      return Optional.empty();
    }
    String time = name.substring(prefix().length(), name.length() - extension().length());
    try {
      return Optional.of(
          new Backup(path, LocalDateTime.parse(time, TIME).toInstant(ZoneOffset.UTC)));
    } catch (DateTimeParseException otherFile) {
      return Optional.empty();
    }
  }

  private static void compress(Path path) throws IOException {
    Path compressed = path.resolveSibling(path.getFileName() + COMPRESSED);
    Path unfinished = path.resolveSibling(path.getFileName() + COMPRESSED + ".tmp");
    Files.deleteIfExists(unfinished);
    Files.createFile(unfinished, ownerOnly(unfinished, "rw-------"));
    try (InputStream in = Files.newInputStream(path);
        OutputStream out = new GZIPOutputStream(Files.newOutputStream(unfinished))) {
      in.transferTo(out);
    }
    // The copy must be on the disk before the original is deleted.
    Fsync.force(unfinished);
    DurableDirectory.move(unfinished, compressed);
    Files.delete(path);
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    out.close();
  }
}
