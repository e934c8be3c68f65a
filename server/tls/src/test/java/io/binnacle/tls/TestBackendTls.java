package io.binnacle.tls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// TLS towards backends by a CA that nobody knows.
public final class TestBackendTls {
  private static @Nullable OutboundTls shared;

  private TestBackendTls() {}

  /// Returns the same instance to all tests, because creating a PKI is slow.
  public static synchronized OutboundTls get() throws Exception {
    if (shared == null) {
      shared = create();
    }
    return shared;
  }

  private static OutboundTls create() throws Exception {
    Path directory = Files.createTempDirectory("backend-tls");
    try {
      return OutboundTls.open(
          Pki.open(directory, List.of(), Clock.systemUTC())
              .kubeletClientSettings(Optional.empty()));
    } finally {
      try (var files = Files.list(directory)) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      Files.delete(directory);
    }
  }
}
