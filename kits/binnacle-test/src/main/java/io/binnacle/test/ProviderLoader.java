package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.embedded.process.ChildProcessProvider;
import io.binnacle.launcher.JavaFinder;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Chooses how control planes are started: within this JVM on Java 25, by a class loader of the
/// server's own; in a child process on older versions, or if {@value #PROCESS_PROPERTY} is true.
final class ProviderLoader {
  private static final String PROCESS_PROPERTY = "binnacle.test.process";
  private static final int REQUIRED_VERSION = 25;

  /// Tests are too short to benefit from the optimizing compiler or a parallel garbage collector.
  private static final List<String> JVM_OPTIONS =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

  private static volatile Optional<ControlPlaneProvider> provider = Optional.empty();

  private ProviderLoader() {}

  /// Returns the same provider each time.
  static ControlPlaneProvider provider() {
    return provider.orElseGet(ProviderLoader::load);
  }

  private static synchronized ControlPlaneProvider load() {
    if (provider.isPresent()) {
      return provider.get();
    }
    Path jar = ServerJar.locate();
    ControlPlaneProvider loaded =
        canRunServer() && !Boolean.getBoolean(PROCESS_PROPERTY)
            ? IsolatedClassLoader.load(jar)
            : new ChildProcessProvider(java(), JVM_OPTIONS, jar);
    provider = Optional.of(loaded);
    return loaded;
  }

  /// Returns the words that run Binnacle, since a Java project need not have the `binnacle`
  /// command.
  static List<String> command() {
    return List.of(java().toString(), "-jar", ServerJar.locate().toAbsolutePath().toString());
  }

  private static boolean canRunServer() {
    return Runtime.version().feature() >= REQUIRED_VERSION;
  }

  private static Path java() {
    if (canRunServer()) {
      return Path.of(System.getProperty("java.home"), "bin", "java");
    }
    return JavaFinder.ofThisMachine()
        .find(REQUIRED_VERSION)
        .map(File::toPath)
        .orElseThrow(
            () ->
                new ControlPlaneException(
                    "the control plane needs Java "
                        + REQUIRED_VERSION
                        + ", and the tests run on Java "
                        + Runtime.version().feature()
                        + ": install a JDK "
                        + REQUIRED_VERSION
                        + " (https://adoptium.net), or set BINNACLE_JAVA_HOME to one"));
  }
}
