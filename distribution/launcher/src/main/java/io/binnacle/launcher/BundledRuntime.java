package io.binnacle.launcher;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the archive, the Debian package and the image have besides the jar: a start script, a Java
 * runtime, and AOT caches for the two. {@code distribution/archive} builds them.
 */
public final class BundledRuntime {
  private static final String SCRIPT_PROPERTY = "binnacle.launcher.script";

  /** The start script puts its own JVM options between these two. */
  public static final String FIRST_SCRIPT_OPTION = "-D" + SCRIPT_PROPERTY + "=begin";

  public static final String LAST_SCRIPT_OPTION = "-D" + SCRIPT_PROPERTY + "=end";

  private static final String CACHES = "aot";

  private BundledRuntime() {}

  /** Returns whether the user has run the start script, not {@code java}. */
  public static boolean hasStartedThisJvm() {
    return System.getProperty(SCRIPT_PROPERTY) != null;
  }

  /** Returns the options of a JVM without those of the start script. */
  public static List<String> userOptions(List<String> options) {
    List<String> own = new ArrayList<>(options);
    int first = own.indexOf(FIRST_SCRIPT_OPTION);
    int last = own.indexOf(LAST_SCRIPT_OPTION);
    if (first >= 0 && last > first) {
      own.subList(first, last + 1).clear();
    }
    return own;
  }

  /**
   * Returns options like the start script's, for a command that starts the jar again; none for the
   * plain jar.
   */
  public static List<String> scriptOptions(File jar, File javaHome) {
    List<String> options = new ArrayList<>();
    Optional<File> cache = cache(jar, javaHome, "commands");
    if (cache.isPresent()) {
      options.add(FIRST_SCRIPT_OPTION);
      options.addAll(AotCache.options(cache.get()));
      options.add(LAST_SCRIPT_OPTION);
    }
    return options;
  }

  /**
   * Returns the cache that came with the jar; empty if there is none, or if the JVM would reject it
   * because it is another runtime or the jar's modification time has changed.
   *
   * <p>Whoever can change the cache can change the jar too, so its owner is not checked.
   *
   * @param use see {@link AotCache#of}
   */
  static Optional<File> cache(File jar, File javaHome, String use) {
    File caches = new File(jar.getParentFile(), CACHES);
    File cache = new File(caches, use + ".aot");
    if (!cache.isFile()) {
      return Optional.empty();
    }
    try {
      byte[] recorded = Files.readAllBytes(new File(caches, "jar-modified").toPath());
      String seconds = Long.toString(jar.lastModified() / 1000);
      File runtime = new File(jar.getParentFile(), "runtime");
      return new String(recorded, StandardCharsets.UTF_8).trim().equals(seconds)
              && runtime.getCanonicalFile().equals(javaHome.getCanonicalFile())
          ? Optional.of(cache)
          : Optional.empty();
    } catch (IOException incomplete) {
      return Optional.empty();
    }
  }

  /** Returns whether a cache came with the jar, so that it is never rebuilt or deleted. */
  public static boolean provides(File cache) {
    File folder = cache.getParentFile();
    return folder != null && folder.getName().equals(CACHES);
  }
}
