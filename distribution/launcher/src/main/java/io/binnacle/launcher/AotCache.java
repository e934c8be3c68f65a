package io.binnacle.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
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
  /**
   * The options of every JVM that creates or uses a cache. They keep machine code out of it, which
   * would crash a JVM on a CPU with fewer instructions. The archive's start script and the build of
   * {@code distribution} repeat them.
   *
   * <p>A Java release that lacks one of them cannot create a cache, so it never gets them at
   * startup.
   */
  public static final List<String> PORTABLE_OPTIONS =
      Collections.unmodifiableList(
          Arrays.asList(
              "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching"));

  /** Differs from the names of release 0.2.0, whose caches contain machine code. */
  private static final String SUFFIX = "-portable.aot";

  /** Heaps from this size on have no compressed pointers. */
  public static final long LARGE_HEAP = 32L << 30;

  private AotCache() {}

  /**
   * Returns the maximum heap of this JVM, for choosing or building its cache. With {@code -Xmx32g},
   * some collectors report less, although pointers are not compressed. Needs Java 9 or later.
   */
  public static long heapBytes() {
    long reported = Runtime.getRuntime().maxMemory();
    boolean isCompressed = System.getProperty("java.vm.compressedOopsMode") != null;
    return isCompressed ? reported : Math.max(reported, LARGE_HEAP);
  }

  /** Returns the options with which a JVM uses a cache. */
  static List<String> options(File cache) {
    List<String> options = new ArrayList<>(PORTABLE_OPTIONS);
    options.add("-XX:AOTCache=" + cache);
    // The program also works without the cache, so the JVM need not report that it cannot use it.
    options.add("-Xlog:aot=off");
    options.add("-Xlog:cds=off");
    return options;
  }

  /**
   * Returns the cache's file, which need not exist; empty when there is no usable cache folder, or
   * when other users can change the file.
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
    File cache =
        new File(
            folder.get(),
            (name.endsWith(".jar") ? name.substring(0, name.length() - 4) : name)
                + "-"
                + use
                + "-"
                + Integer.toHexString(identity.hashCode())
                + (heapBytes < LARGE_HEAP ? "" : "-large")
                + SUFFIX);
    return isUsable(cache) ? Optional.of(cache) : Optional.empty();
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
   * Returns whether the locale can represent the name of a cache or its folder, and only this user
   * and root can change it: the code in a cache is run. {@code XDG_CACHE_HOME} may name a shared
   * folder or, after {@code sudo -E}, another user's.
   */
  private static boolean isUsable(File file) {
    try {
      return FileOwnershipCheck.isSafeToCreate(file.toPath());
    } catch (InvalidPathException e) {
      return false;
    }
  }
}
