package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.controllers.hollownode.https.WebSocket;
import io.binnacle.spi.value.ObjectValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;

/// The standard streams of a command, sent through a WebSocket. The first byte of each message is
/// the number of the stream. Confined to one thread.
final class RemoteConsole implements Console {
  private static final int STDIN = 0;
  private static final int STDOUT = 1;
  private static final int STDERR = 2;
  private static final int ERROR = 3;

  /// The channel by which the client closes one of its streams, since version 5 of the protocol.
  private static final int CLOSE = 255;

  private static final int END_OF_TEXT = 0x03;
  private static final int END_OF_TRANSMISSION = 0x04;
  private static final int BACKSPACE = 0x08;
  private static final int DELETE = 0x7f;

  /// A longer line is read in parts: a client may send data without any line end.
  private static final int MAX_LINE_BYTES = 1 << 20;

  /// The maximum length of the input that the command has not read yet.
  private static final int MAX_WAITING_BYTES = 1 << 21;

  private final WebSocket socket;
  private final boolean hasOutput;
  private final boolean hasErrors;
  private final boolean isTerminal;
  private final ArrayDeque<Byte> input = new ArrayDeque<>();
  private boolean inputHasEnded;
  private boolean clientHasLeft;

  RemoteConsole(WebSocket socket, boolean hasOutput, boolean hasErrors, boolean isTerminal) {
    this.socket = socket;
    this.hasOutput = hasOutput;
    this.hasErrors = hasErrors;
    this.isTerminal = isTerminal;
  }

  /// Tells the client that the streams are open.
  void begin() throws IOException {
    socket.write(hasOutput ? STDOUT : hasErrors ? STDERR : ERROR, new byte[0]);
  }

  /// Tells the client how the command has ended.
  void finish(ObjectValue status) throws IOException {
    if (!clientHasLeft) {
      socket.write(ERROR, JsonWriter.write(status));
    }
  }

  @Override
  public boolean isTerminal() {
    return isTerminal;
  }

  @Override
  public void out(byte[] content) throws IOException {
    if (hasOutput && content.length > 0) {
      socket.write(STDOUT, isTerminal ? withCarriageReturns(content) : content);
    }
  }

  private static byte[] withCarriageReturns(byte[] content) {
    return new String(content, StandardCharsets.ISO_8859_1)
        .replace("\n", "\r\n")
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void err(String text) throws IOException {
    if (isTerminal) {
      out(text); // A terminal has one stream.
    } else if (hasErrors) {
      socket.write(STDERR, text.getBytes(StandardCharsets.UTF_8));
    }
  }

  @Override
  public Optional<String> readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    while (line.size() < MAX_LINE_BYTES) {
      int next = read();
      if (next < 0) {
        return line.size() == 0 ? Optional.empty() : Optional.of(text(line));
      }
      if (!isTerminal) {
        line.write(next);
        if (next == '\n') {
          return Optional.of(text(line));
        }
        continue;
      }
      switch (next) {
        case '\r', '\n' -> {
          out("\n");
          return Optional.of(text(line) + "\n");
        }
        case END_OF_TEXT -> {
          out("^C\n");
          return Optional.of("\n");
        }
        case END_OF_TRANSMISSION -> {
          if (line.size() == 0) {
            return Optional.empty();
          }
        }
        case BACKSPACE, DELETE -> eraseLast(line);
        default -> {
          line.write(next);
          socket.write(STDOUT, new byte[] {(byte) next});
        }
      }
    }
    return Optional.of(text(line));
  }

  private static String text(ByteArrayOutputStream line) {
    return line.toString(StandardCharsets.UTF_8);
  }

  private void eraseLast(ByteArrayOutputStream line) throws IOException {
    String text = text(line);
    if (!text.isEmpty()) {
      line.reset();
      line.writeBytes(
          text.substring(0, text.offsetByCodePoints(text.length(), -1))
              .getBytes(StandardCharsets.UTF_8));
      out("\b \b");
    }
  }

  /// Returns the next byte of the input, or -1 at its end.
  private int read() throws IOException {
    while (input.isEmpty() && !inputHasEnded) {
      receive();
    }
    return input.isEmpty() ? -1 : input.remove() & 0xff;
  }

  private void receive() throws IOException {
    Optional<byte[]> message = socket.read();
    if (message.isEmpty()) {
      clientHasLeft = true;
      inputHasEnded = true;
      return;
    }
    byte[] content = message.get();
    if (input.size() + content.length > MAX_WAITING_BYTES) {
      throw new IOException("the client sent too much input that the command has not read");
    }
    int channel = content.length == 0 ? -1 : content[0] & 0xff;
    if (channel == STDIN) {
      for (int i = 1; i < content.length; i++) {
        input.add(content[i]);
      }
    } else if (channel == CLOSE && content.length > 1 && content[1] == STDIN) {
      inputHasEnded = true;
    }
  }

  @Override
  public boolean pause(Duration time) throws IOException {
    long end = System.nanoTime() + time.toNanos();
    while (!clientHasLeft) {
      long remaining = end - System.nanoTime();
      if (remaining <= 0) {
        return true;
      }
      if (socket.await(Duration.ofNanos(remaining))) {
        receive();
      }
    }
    return false;
  }
}
