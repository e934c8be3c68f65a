package io.binnacle.apimachinery.jar;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// Reads files that the jar has next to its classes.
public final class JarResource {
  private JarResource() {}

  /// Returns the UTF-8 text of a file in the package of a class.
  ///
  /// @throws IllegalStateException if the jar lacks the file
  public static String text(Class<?> owner, String name) {
    try (InputStream stream = open(owner, name)) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Opens a file in the package of a class. The caller closes the stream.
  ///
  /// @throws IllegalStateException if the jar lacks the file
  public static InputStream open(Class<?> owner, String name) {
    InputStream stream = owner.getResourceAsStream(name);
    if (stream == null) {
      throw new IllegalStateException("the jar lacks " + name + " in " + owner.getPackageName());
    }
    return stream;
  }
}
