package io.binnacle.audit;

import io.binnacle.files.FileErrors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Writes events to a file or to standard output, a line each.
final class LogBackend implements AuditBackend {
  private final LineWriter out;
  private final boolean legacyFormat;
  private final LostEvents lost;

  /// Writes whole lines. Thread-safe.
  interface LineWriter extends AutoCloseable {
    void write(byte[] lines) throws IOException;

    @Override
    default void close() throws IOException {}
  }

  LogBackend(LineWriter out, boolean legacyFormat, LostEvents lost) {
    this.out = out;
    this.legacyFormat = legacyFormat;
    this.lost = lost;
  }

  @Override
  public boolean write(List<EncodedEvent> events) {
    ByteArrayOutputStream lines = new ByteArrayOutputStream(1024);
    for (EncodedEvent event : events) {
      lines.writeBytes(
          legacyFormat
              ? LegacyFormat.line(event.event()).getBytes(StandardCharsets.UTF_8)
              : event.json());
      lines.write('\n');
    }
    try {
      out.write(lines.toByteArray());
      lost.none();
      return true;
    } catch (IOException e) {
      lost.add(events.size(), FileErrors.reason(e));
      return false;
    }
  }

  @Override
  public void close() {
    try {
      out.close();
    } catch (IOException e) {
      lost.add(0, FileErrors.reason(e));
    }
  }
}
