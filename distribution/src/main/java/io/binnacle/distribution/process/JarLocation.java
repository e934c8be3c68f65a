package io.binnacle.distribution.process;

import java.net.URISyntaxException;
import java.nio.file.Path;

/// Finds the jar that contains this program; in development, the directory of compiled classes.
public final class JarLocation {
  private JarLocation() {}

  public static Path file() {
    try {
      return Path.of(JarLocation.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the location of the jar is not a valid URI", e);
    }
  }

  public static Path folder() {
    Path folder = file().getParent();
    return folder == null ? Path.of("") : folder;
  }
}
