package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.ControlPlaneProvider;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ServiceLoader;

/// Loads the classes of the server into this JVM. Sees only the JDK, `binnacle.jar` and the types
/// of [io.binnacle.embedded], which it shares with the program, so that the libraries of the server
/// and of the program cannot conflict.
final class IsolatedClassLoader extends URLClassLoader {
  private static final String SHARED = "io.binnacle.embedded.";

  static {
    registerAsParallelCapable();
  }

  private IsolatedClassLoader(URL jar) {
    super("binnacle", new URL[] {jar}, getPlatformClassLoader());
  }

  /// Loads the server, and returns what starts control planes in it.
  static ControlPlaneProvider load(Path jar) {
    try {
      ClassLoader loader = new IsolatedClassLoader(jar.toUri().toURL());
      return ServiceLoader.load(ControlPlaneProvider.class, loader)
          .findFirst()
          .orElseThrow(
              () ->
                  new ControlPlaneException(
                      jar
                          + " is not a binnacle.jar of this version: it has no"
                          + " ControlPlaneProvider"));
    } catch (MalformedURLException e) {
      throw new ControlPlaneException("the path of binnacle.jar is not a valid URL: " + jar, e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    return name.startsWith(SHARED)
        ? Class.forName(name, false, ControlPlaneProvider.class.getClassLoader())
        : super.loadClass(name, resolve);
  }
}
