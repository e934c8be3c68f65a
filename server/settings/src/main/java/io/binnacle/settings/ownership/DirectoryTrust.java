package io.binnacle.settings.ownership;

import io.binnacle.files.DurableDirectory;
import io.binnacle.files.FileErrors;
import io.binnacle.launcher.FileOwnershipCheck;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.ErrorKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/// Keeps another user's directory from directing this process to files elsewhere. Such a directory
/// is ordinary, for example a service's for root or a container's volume, so it stays usable.
///
/// Symlinks are checked before the directory is used. That does not stop a user who changes it
/// while the process runs.
public final class DirectoryTrust {
  private DirectoryTrust() {}

  /// Returns the data directory, which need not exist, after [#requireNoForeignLinks].
  public static Path dataDirectory(Configuration configuration) throws StartException {
    Path data = configuration.dataDirectory();
    requireNoForeignLinks(data);
    return data;
  }

  /// Checks that no symlink of another user leads to a directory and, if another user can modify
  /// the directory, that no symlink leads out of it.
  public static void requireNoForeignLinks(Path directory) throws StartException {
    try {
      requireTrustedPath(directory);
      Optional<String> weakness = FileOwnershipCheck.findWeakness(directory);
      if (weakness.isPresent() && Files.isDirectory(directory)) {
        Optional<Path> link = findLinkOut(directory.toRealPath(), directory.toRealPath());
        if (link.isPresent()) {
          throw new StartException(
              ErrorKind.CALLER,
              link.get()
                  + ": is a symlink out of a directory that another user can modify ("
                  + weakness.get()
                  + "); remove the symlink, or run the command as the only user who can modify the directory");
        }
      }
    } catch (IOException e) {
      throw new StartException(
          ErrorKind.CALLER, directory + ": cannot be used: " + FileErrors.reason(e, directory), e);
    }
  }

  /// Checks that no part of a path is a symlink of another user.
  public static void requireTrustedPath(Path path) throws IOException, StartException {
    for (Path part = path.toAbsolutePath(); part != null; part = part.getParent()) {
      if (Files.isSymbolicLink(part) && FileOwnershipCheck.isOwnedByAnotherUser(part)) {
        throw new StartException(
            ErrorKind.CALLER,
            part + ": is a symlink of another user; if you trust it, specify its target instead");
      }
    }
  }

  private static Optional<Path> findLinkOut(Path root, Path path) throws IOException {
    if (Files.isSymbolicLink(path)) {
      return isInside(root, path) ? Optional.empty() : Optional.of(path);
    }
    // A directory that cannot be entered, such as lost+found, leads nowhere.
    if (!Files.isExecutable(path)) {
      return Optional.empty();
    }
    try {
      for (Path entry : DurableDirectory.list(path)) {
        Optional<Path> link = findLinkOut(root, entry);
        if (link.isPresent()) {
          return link;
        }
      }
    } catch (NoSuchFileException deletedByTheServer) {
      return Optional.empty();
    }
    return Optional.empty();
  }

  /// Whether a file may be read because `directory` names it: always if no other user can modify
  /// the directory, and otherwise only if the file is inside.
  public static boolean mayRead(Path directory, Path file) {
    return FileOwnershipCheck.findWeakness(directory).isEmpty() || isInside(directory, file);
  }

  /// Returns false for a file that does not exist, such as the target of a dangling symlink.
  private static boolean isInside(Path directory, Path file) {
    try {
      return file.toRealPath().startsWith(directory.toRealPath());
    } catch (IOException e) {
      return false;
    }
  }
}
