package io.binnacle.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the JVM's AOT cache for the jar: a file with classes that an earlier JVM has loaded and
 * linked, from which the next JVM starts faster. The file is in the user's cache folder. A JVM
 * ignores a cache that does not fit it.
 *
 * <p>A cache fits only a jar with the same name, size and modification time as the one it was made
 * with, so copies of the jar that keep these can share a cache. Each build of Java needs its own
 * cache, and so does a heap that is too large for compressed pointers.
 */
public final class AotCache {
  /** Heaps from this size on have no compressed pointers. */
  private static final long LARGE_HEAP = 32L << 30;

  private AotCache() {}

  /**
   * Returns the cache's file, which need not exist; empty when there is no usable cache folder.
   *
   * @param use a name for what the JVM runs, since each use loads other classes
   * @param heapBytes the maximum size of the heap
   */
  static Optional<File> of(
      File jar,
      File javaHome,
      String use,
      long heapBytes,
      Map<String, String> environment,
      String userHome) {
    Optional<File> folder = folder(environment, userHome, System.getProperty("os.name", ""));
    if (!folder.isPresent() || !jar.isFile()) {
      return Optional.empty();
    }
    String java;
    try {
      byte[] release = Files.readAllBytes(new File(javaHome, "release").toPath());
      java = new String(release, StandardCharsets.UTF_8);
    } catch (IOException e) {
      return Optional.empty();
    }
    // If the same Java release is installed again, its class files have another modification time.
    long classes = new File(javaHome, "lib/modules").lastModified();
    String identity =
        jar.length() + " " + jar.lastModified() + " " + classes + " " + java.trim().hashCode();
    String name = jar.getName();
    return Optional.of(
        new File(
            folder.get(),
            (name.endsWith(".jar") ? name.substring(0, name.length() - 4) : name)
                + "-"
                + use
                + "-"
                + Integer.toHexString(identity.hashCode())
                + (heapBytes < LARGE_HEAP ? "" : "-large")
                + ".aot"));
  }

  /**
   * Returns Binnacle's folder in the cache folder of this user, which need not exist; empty when
   * the user has no cache folder, or when other users can write to Binnacle's.
   */
  public static Optional<File> folder() {
    return folder(
        System.getenv(), System.getProperty("user.home", ""), System.getProperty("os.name", ""));
  }

  static Optional<File> folder(Map<String, String> environment, String userHome, String system) {
    String name = system.toLowerCase(Locale.ROOT);
    File parent;
    if (name.startsWith("windows")) {
      parent = new File(environment.getOrDefault("LOCALAPPDATA", ""));
    } else if (name.startsWith("mac")) {
      parent = new File(userHome, "Library/Caches");
    } else {
      // The XDG specification requires that relative paths are ignored.
      String own = environment.getOrDefault("XDG_CACHE_HOME", "");
      parent = own.startsWith("/") ? new File(own) : new File(userHome, ".cache");
    }
    File folder = new File(parent, "binnacle");
    return parent.isAbsolute() && isUsable(folder) ? Optional.of(folder) : Optional.empty();
  }

  /**
   * Returns whether the locale can represent the folder's name, and only this user and root can
   * write to the folder: the code in its files is run. {@code XDG_CACHE_HOME} may name a shared
   * folder or, after {@code sudo -E}, another user's.
   */
  private static boolean isUsable(File folder) {
    try {
      Path path = folder.toPath();
      if (!Files.exists(path)) {
        return true;
      }
      PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
      return !attributes.permissions().contains(PosixFilePermission.OTHERS_WRITE)
          && isTrusted(attributes.owner().getName());
    } catch (IOException | InvalidPathException e) {
      return false;
    } catch (UnsupportedOperationException e) {
      // Windows, where the folder is in the user's profile.
      return true;
    }
  }

  private static boolean isTrusted(String owner) throws IOException {
    if (owner.equals("root") || owner.equals(System.getProperty("user.name"))) {
      return true;
    }
    // Containers often run as a user without a name.
    File process = new File("/proc/self");
    return process.exists() && owner.equals(Files.getOwner(process.toPath()).getName());
  }
}
