package io.binnacle.cli.command.cluster;

import io.binnacle.cli.client.ClientException;
import java.time.Duration;

/// The pause between two requests for the progress of a server's work.
final class PollInterval {
  private static final Duration LENGTH = Duration.ofMillis(250);

  private PollInterval() {}

  static void await() throws ClientException {
    try {
      Thread.sleep(LENGTH);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException("interrupted", e);
    }
  }
}
