package io.binnacle.cli.client;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.FileErrors;
import io.binnacle.files.OutputPath;
import io.binnacle.files.ReadAccess;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// Changes a user's kubeconfig under the lock file that kubectl, kind and other users of client-go
/// take. The file is replaced atomically, unless it is a mount point, and keeps its mode, its owner
/// and all its fields. As with kubectl, comments are lost.
public final class KubeconfigEditor {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final Duration lockTimeout;

  /// @param lockTimeout how long to wait for another program's lock
  public KubeconfigEditor(Duration lockTimeout) {
    this.lockTimeout = lockTimeout;
  }

  /// Computes the new content of a kubeconfig.
  @FunctionalInterface
  public interface Change {
    ObjectValue apply(ObjectValue kubeconfig) throws SpiException;
  }

  /// Applies a change, and writes the file only if its content differs. Follows symlinks, and
  /// creates a missing file with mode 600.
  public void edit(Path file, Change change) throws SpiException {
    edit(file, change, /* isPrivate= */ false);
  }

  /// As [#edit], for a change that adds credentials. Only the owner can read the file afterward.
  public void addCredentials(Path file, Change change) throws SpiException {
    edit(file, change, /* isPrivate= */ true);
  }

  private void edit(Path file, Change change, boolean isPrivate) throws SpiException {
    try {
      DurableDirectory.make(
          Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file), ReadAccess.OWNER);
      OutputPath path = OutputPath.resolve(file);
      if (path.type() != OutputPath.Type.FILE) {
        throw new FileSystemException(file.toString(), null, "it is not a regular file");
      }
      // kubectl locks the name that it was given, which can be the link or the target.
      // Sorted, so that two commands take the locks in the same order.
      Set<Path> names = new TreeSet<>(List.of(path.target()));
      path.links().stream().filter(KubeconfigEditor::canLock).forEach(names::add);
      List<Path> locks = new ArrayList<>();
      try {
        for (Path name : names) {
          locks.add(lock(name));
        }
        ObjectValue before = KubeconfigFiles.readForUpdate(file);
        ObjectValue after = change.apply(before);
        if (isPrivate && Files.exists(path.target())) {
          restrictToOwner(path.target());
        }
        if (!after.equals(before)) {
          write(path.target(), after);
        }
      } finally {
        for (Path lock : locks) {
          Files.deleteIfExists(lock);
        }
      }
    } catch (IOException e) {
      throw new ClientException(file + ": cannot be written: " + FileErrors.reason(e, file), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException(file + ": interrupted", e);
    }
  }

  private static boolean canLock(Path name) {
    return Files.isWritable(name.resolveSibling("."));
  }

  private Path lock(Path name) throws IOException, InterruptedException, ClientException {
    Path lock = name.resolveSibling(name.getFileName() + ".lock");
    long deadline = System.nanoTime() + lockTimeout.toNanos();
    while (true) {
      try {
        return Files.createFile(lock);
      } catch (FileAlreadyExistsException e) {
        if (System.nanoTime() - deadline > 0) {
          throw new ClientException(
              name + ": is locked; if no other program is changing it, delete " + lock, e);
        }
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  private static void write(Path file, ObjectValue content) throws IOException {
    boolean exists = Files.exists(file);
    if (exists && !Files.isWritable(file)) {
      throw new AccessDeniedException(file.toString());
    }
    Path unfinished = file.resolveSibling(file.getFileName() + ".binnacle.tmp");
    byte[] yaml = YamlWriter.rewrite(content);
    try {
      DurableFile.write(
          file,
          unfinished,
          ReadAccess.OWNER,
          out -> {
            out.write(yaml);
            if (exists) {
              copyAccess(file, unfinished);
            }
          });
    } catch (FileSystemException e) {
      boolean hasRenameFailed = e.getOtherFile() != null;
      if (!exists || !hasRenameFailed) {
        throw e;
      }
      // A mount point, as in many development containers, cannot be replaced.
      Files.write(file, yaml, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
    }
  }

  private static void restrictToOwner(Path file) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view == null) {
      return;
    }
    Set<PosixFilePermission> permissions = new HashSet<>(view.readAttributes().permissions());
    if (permissions.retainAll(PosixFilePermissions.fromString("rwx------"))) {
      view.setPermissions(permissions);
    }
  }

  private static void copyAccess(Path from, Path to) throws IOException {
    PosixFileAttributeView copy = Files.getFileAttributeView(to, PosixFileAttributeView.class);
    if (copy == null) {
      return;
    }
    PosixFileAttributes original = Files.readAttributes(from, PosixFileAttributes.class);
    PosixFileAttributes created = copy.readAttributes();
    if (!created.owner().equals(original.owner())) {
      copy.setOwner(original.owner());
    }
    if (!created.group().equals(original.group())) {
      copy.setGroup(original.group());
    }
    copy.setPermissions(original.permissions());
  }
}
