package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The Kubernetes versions that the server's jar serves. They are read from its table, because this
/// JVM may be too old to load its classes.
final class SupportedVersions {
  private static final String TABLE = "io/binnacle/apimachinery/features/versions.txt";

  private SupportedVersions() {}

  /// Replaces `all` and `latest` with versions, and drops duplicates. The server checks the others.
  static List<String> expand(List<String> items) {
    return items.stream().flatMap(SupportedVersions::expand).distinct().toList();
  }

  private static Stream<String> expand(String item) {
    return switch (item) {
      case "all" -> read().stream();
      case "latest" -> read().stream().reduce((older, newer) -> newer).stream();
      default -> Stream.of(item);
    };
  }

  /// Returns the minor versions, the oldest first.
  private static List<String> read() {
    Path jar = ServerJar.locate();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      ZipEntry table = zip.getEntry(TABLE);
      if (table == null) {
        throw new ControlPlaneException(
            jar + " lists no Kubernetes versions: use the jar of this binnacle-test release");
      }
      return new String(zip.getInputStream(table).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(release -> release.substring(0, release.lastIndexOf('.')))
          .toList();
    } catch (IOException e) {
      throw new ControlPlaneException("cannot read " + jar + ": " + e, e);
    }
  }
}
