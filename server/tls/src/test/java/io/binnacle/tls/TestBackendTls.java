package io.binnacle.tls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/// TLS towards backends by a CA that nobody knows.
public final class TestBackendTls {
  private TestBackendTls() {}

  public static OutboundTls create() throws Exception {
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
