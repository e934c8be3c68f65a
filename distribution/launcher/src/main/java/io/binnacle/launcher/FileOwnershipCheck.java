package io.binnacle.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that no user other than the current one and root can change a file whose code will run.
 * File systems without Unix permissions always pass.
 *
 * <p>This class runs in a JVM without a cache, where each lambda would cost milliseconds.
 */
public final class FileOwnershipCheck {
  private static final int MAX_LINKS = 40;
  private static final int STICKY = 01000;
  private static final int GROUP_WRITE = 0020;
  private static final int OTHERS_WRITE = 0002;

  private FileOwnershipCheck() {}

  /**
   * Returns how another user could change a file or the entries of a directory, or swap it by means
   * of a parent directory or a symlink; empty if no other user can.
   */
  public static Optional<String> findWeakness(Path path) {
    return check(path, /* isToBeCreated= */ false);
  }

  /**
   * Returns whether a path has no weakness, or would have none if this user created it now. Call
   * {@link #findWeakness} before using it: in {@code /tmp}, another user can be first.
   */
  static boolean isSafeToCreate(Path path) {
    return !check(path, /* isToBeCreated= */ true).isPresent();
  }

  private static Optional<String> check(Path path, boolean isToBeCreated) {
    try {
      return hasUnixPermissions(path)
          ? walk(path.toAbsolutePath(), isToBeCreated)
          : Optional.empty();
    } catch (IOException e) {
      return Optional.of("the permissions of " + path + " cannot be checked (" + e + ")");
    }
  }

  /** Returns whether another user owns an entry of a directory that all users can write. */
  public static boolean isForeignInSharedDirectory(Path entry) throws IOException {
    Path directory = entry.getParent();
    return directory != null
        && hasUnixPermissions(entry)
        && new Entry(directory).hasMode(OTHERS_WRITE)
        && !new Entry(entry).hasTrustedOwner();
  }

  /** Returns whether a user other than the current one and root owns a file or a symlink itself. */
  public static boolean isOwnedByAnotherUser(Path entry) throws IOException {
    return hasUnixPermissions(entry) && !new Entry(entry).hasTrustedOwner();
  }

  private static boolean hasUnixPermissions(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("unix");
  }

  /** Resolves the path name by name, since its real path would hide where the symlinks are. */
  private static Optional<String> walk(Path absolute, boolean isToBeCreated) throws IOException {
    Deque<Path> names = new ArrayDeque<>();
    prepend(absolute, names);
    Path root = absolute.getFileSystem().getPath("/");
    Entry current = new Entry(root);
    int links = 0;
    while (!names.isEmpty()) {
      // With the sticky bit, only the owner of an entry can replace it, and owners are checked.
      Optional<String> weakness = current.findWeakness(current.hasMode(STICKY));
      if (weakness.isPresent()) {
        return weakness;
      }
      Entry next;
      try {
        next = new Entry(current.path.resolve(names.removeFirst()).normalize());
      } catch (NoSuchFileException e) {
        return current.findWeakness(/* mayBeShared= */ isToBeCreated);
      }
      if (!next.isSymlink) {
        current = next;
      } else if (current.hasMode(STICKY) && !next.hasTrustedOwner()) {
        return next.findWeakness(/* mayBeShared= */ true);
      } else if (++links > MAX_LINKS) {
        return Optional.of(absolute + " has too many levels of symbolic links");
      } else {
        Path target = Files.readSymbolicLink(next.path);
        prepend(target, names);
        current = target.isAbsolute() ? new Entry(root) : current;
      }
    }
    return current.findWeakness(/* mayBeShared= */ false);
  }

  private static void prepend(Path path, Deque<Path> names) {
    for (int i = path.getNameCount() - 1; i >= 0; i--) {
      names.addFirst(path.getName(i));
    }
  }

  /** The owner and the mode of a file, a directory or a symlink itself. */
  private static final class Entry {
    private final Path path;
    private final boolean isSymlink;
    private final int mode;
    private final int uid;
    private final int gid;

    Entry(Path path) throws IOException {
      Map<String, Object> attributes =
          Files.readAttributes(path, "unix:isSymbolicLink,mode,uid,gid", LinkOption.NOFOLLOW_LINKS);
      this.path = path;
      this.isSymlink = Boolean.TRUE.equals(attributes.get("isSymbolicLink"));
      this.mode = (Integer) attributes.getOrDefault("mode", -1);
      this.uid = (Integer) attributes.getOrDefault("uid", -1);
      this.gid = (Integer) attributes.getOrDefault("gid", -1);
    }

    boolean hasMode(int bit) {
      return (mode & bit) != 0;
    }

    boolean hasTrustedOwner() throws IOException {
      // Containers often run as a user without a name.
      File process = new File("/proc/self");
      return uid == 0
          || (process.exists() && Files.getAttribute(process.toPath(), "unix:uid").equals(uid))
          || owner().equals(System.getProperty("user.name"));
    }

    private String owner() throws IOException {
      return Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).getName();
    }

    Optional<String> findWeakness(boolean mayBeShared) throws IOException {
      if (!hasTrustedOwner()) {
        return Optional.of(path + " is owned by user " + owner());
      }
      if (!mayBeShared && hasMode(OTHERS_WRITE)) {
        return Optional.of(path + " is writable by all users");
      }
      if (!mayBeShared && hasMode(GROUP_WRITE) && !UserPrivateGroup.isOfCurrentUser(gid)) {
        return Optional.of(path + " is writable by its group");
      }
      return Optional.empty();
    }
  }
}
