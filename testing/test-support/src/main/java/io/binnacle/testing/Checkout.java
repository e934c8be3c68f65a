package io.binnacle.testing;

import java.nio.file.Files;
import java.nio.file.Path;

/** The source tree that the tests run in. */
public final class Checkout {
  private Checkout() {}

  /** Returns the top directory, which is the working directory or one above it. */
  public static Path root() {
    Path workingDirectory = Path.of("").toAbsolutePath();
    for (Path directory = workingDirectory; directory != null; directory = directory.getParent()) {
      if (Files.isDirectory(directory.resolve("testing/test-support"))) {
        return directory;
      }
    }
    throw new IllegalStateException(workingDirectory + " is not in a checkout of Binnacle");
  }

  /** Returns the absolute form of a path that is relative to the top directory. */
  public static Path resolve(String path) {
    return root().resolve(path);
  }
}
