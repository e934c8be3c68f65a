package io.binnacle.cli.command;

import io.binnacle.cli.client.ClientException;
import java.time.Duration;

/// The pause between two requests for the progress of a server's work.
public record PollInterval(Duration length) {
  public void await() throws ClientException {
    try {
      Thread.sleep(length);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException("interrupted", e);
    }
  }
}
