package io.binnacle.files;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Creates and changes directories so that this survives a power failure, and restricts access to
/// them.
public final class DurableDirectory {
  private static final Set<PosixFilePermission> OWNER =
      PosixFilePermissions.fromString("rwx------");

  private DurableDirectory() {}

  /// Creates a directory and its missing parents. An existing directory is not changed.
  public static void make(Path directory, ReadAccess readAccess) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Path parent = parentOf(directory);
    make(parent, readAccess);
    try {
      Files.createDirectory(directory, readAccess.directoryAttributes());
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory)) {
        throw e;
      }
    }
    Fsync.force(parent);
  }

  /// Returns the permissions of a directory, as `ls` shows them, if users other than its owner have
  /// access; empty if only the owner has.
  public static Optional<String> permissionsIfShared(Path directory) throws IOException {
    if (!ReadAccess.HAS_POSIX_PERMISSIONS) {
      return Optional.empty();
    }
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(directory);
    return OWNER.containsAll(permissions)
        ? Optional.empty()
        : Optional.of(PosixFilePermissions.toString(permissions));
  }

  /// Restricts access to the directory's owner. This protects everything in the directory, whatever
  /// the permissions of the files are.
  public static void restrictToOwner(Path directory) throws IOException {
    if (permissionsIfShared(directory).isPresent()) {
      Files.setPosixFilePermissions(directory, OWNER);
    }
  }

  /// Renames a file or a directory atomically, and returns when the new name is on the disk.
  /// Replaces a file of that name.
  public static void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    Fsync.force(parentOf(to));
    Fsync.force(parentOf(from));
  }

  /// Returns the files in a directory, sorted; none if there is no such directory.
  public static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  /// Deletes a directory with everything in it, if it exists. Does not follow symbolic links.
  public static void deleteTree(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> tree = Files.walk(directory)) {
      for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /// Returns the parent directory of a path.
  static Path parentOf(Path path) throws IOException {
    Path directory = path.toAbsolutePath().getParent();
    if (directory == null) {
      throw new IOException(path + " has no parent directory");
    }
    return directory;
  }
}
