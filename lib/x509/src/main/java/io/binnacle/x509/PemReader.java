package io.binnacle.x509;

import static io.binnacle.x509.PemBlock.BEGIN;
import static io.binnacle.x509.PemBlock.DASHES;
import static io.binnacle.x509.PemBlock.END;

import io.binnacle.spi.value.Bytes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// Reads PEM text (RFC 7468) line by line. It accepts and skips the same damaged text as
/// Kubernetes, so that both find the same certificates in a bundle.
final class PemReader {
  private enum State {
    /// At the start of the text, or directly after a complete block. An END line is plain text.
    READY,
    /// In text that belongs to no block.
    SKIPPING,
    /// After a BEGIN line and any headers.
    HEAD,
    /// After the first line that is no header.
    BODY,
    /// The rest of the text is ignored.
    STOPPED
  }

  private final List<PemBlock> blocks = new ArrayList<>();
  private State state = State.READY;

  // The block that is being read.
  private String type = "";
  private boolean hasHeaders;
  private final StringBuilder base64 = new StringBuilder();

  private PemReader() {}

  static List<PemBlock> blocks(String text) {
    PemReader reader = new PemReader();
    int start = 0;
    while (start < text.length()) {
      int lineFeed = text.indexOf('\n', start);
      int end = lineFeed < 0 ? text.length() : lineFeed + 1;
      reader.state = reader.after(text.substring(start, end));
      start = end;
    }
    return reader.blocks;
  }

  /// Takes a line with its line break, and returns the next state.
  private State after(String line) {
    return switch (state) {
      case STOPPED -> State.STOPPED;
      case SKIPPING, HEAD, BODY -> line.startsWith(END) ? afterEnd(line) : afterOther(line);
      case READY -> afterOther(line);
    };
  }

  private State afterEnd(String line) {
    String rest = line.substring(END.length());
    if (state == State.HEAD && rest.contains(":")) {
      return State.STOPPED;
    }
    // A block may be empty, but headers must be followed by a line.
    boolean isComplete = state == State.BODY || (state == State.HEAD && !hasHeaders);
    return isComplete && trimmed(rest).equals(type + DASHES) && addBlock()
        ? State.READY
        : tryBegin(rest);
  }

  private State afterOther(String line) {
    if (state == State.READY || state == State.SKIPPING || line.contains(BEGIN)) {
      return tryBegin(line);
    }
    if (state == State.HEAD && line.contains(":")) {
      hasHeaders = true;
      return State.HEAD;
    }
    line.chars().filter(c -> " \t\r\n".indexOf(c) < 0).forEach(c -> base64.append((char) c));
    return State.BODY;
  }

  /// Gives up the current block, and starts another if the text is a BEGIN line.
  private State tryBegin(String text) {
    String label = text.lastIndexOf(BEGIN) == 0 ? trimmed(text.substring(BEGIN.length())) : "";
    if (!label.endsWith(DASHES)) {
      return State.SKIPPING;
    }
    type = label.substring(0, label.length() - DASHES.length());
    hasHeaders = false;
    base64.setLength(0);
    return State.HEAD;
  }

  /// Adds the current block if its content is Base64 with padding, which the JDK does not require.
  private boolean addBlock() {
    try {
      return base64.length() % 4 == 0
          && blocks.add(
              new PemBlock(
                  type, hasHeaders, Bytes.wrap(Base64.getDecoder().decode(base64.toString()))));
    } catch (IllegalArgumentException notBase64) {
      return false;
    }
  }

  /// Removes the LF or CRLF of a line, and the spaces and tabs before it.
  private static String trimmed(String line) {
    int end = line.length() - (line.endsWith("\r\n") ? 2 : line.endsWith("\n") ? 1 : 0);
    while (end > 0 && (line.charAt(end - 1) == ' ' || line.charAt(end - 1) == '\t')) {
      end--;
    }
    return line.substring(0, end);
  }
}
