package io.binnacle.controllers.hollownode.kubelet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/// Records what a command prints and how long it would sleep, without waiting. It has no input.
/// Confined to one thread.
final class RecordingConsole implements Console {
  private static final int MAX_OUTPUT_BYTES = 1 << 21;

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private Duration slept = Duration.ZERO;
  private boolean wasRead;

  @Override
  public boolean isTerminal() {
    return false;
  }

  @Override
  public void out(byte[] content) throws IOException {
    if (output.size() + content.length > MAX_OUTPUT_BYTES) {
      throw new IOException("the command prints too much");
    }
    if (duration().isPresent()) {
      output.writeBytes(content);
    }
  }

  @Override
  public void err(String text) throws IOException {
    out(text);
  }

  @Override
  public Optional<String> readLine() {
    wasRead = true;
    return Optional.empty();
  }

  @Override
  public boolean pause(Duration time) {
    slept = slept.plus(time);
    return true;
  }

  String output() {
    return output.toString(StandardCharsets.UTF_8);
  }

  /// Returns how long the command runs; empty if it never ends.
  Optional<Duration> duration() {
    return Optional.of(slept).filter(time -> time.compareTo(Shell.FOREVER) < 0);
  }

  boolean wasRead() {
    return wasRead;
  }
}
