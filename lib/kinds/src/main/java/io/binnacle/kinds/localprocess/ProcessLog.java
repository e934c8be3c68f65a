package io.binnacle.kinds.localprocess;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// The latest output of a local process. Thread-safe.
public final class ProcessLog {
  /// As in container runtimes, which also split longer lines.
  public static final int MAX_LINE_LENGTH = 16 << 10;

  private static final int MAX_BYTES = 1 << 20;
  private static final int BYTES_PER_LINE = 96;

  private final Deque<Line> lines = new ArrayDeque<>();
  private long dropped;
  private long bytes;

  /// A line without its line break.
  public record Line(Instant time, String text) {}

  /// @param dropped the number of earlier lines
  public record Tail(long dropped, List<Line> lines) {}

  public synchronized void append(Line line) {
    lines.addLast(line);
    bytes += size(line);
    while (bytes > MAX_BYTES) {
      bytes -= size(lines.removeFirst());
      dropped++;
    }
  }

  private static int size(Line line) {
    return BYTES_PER_LINE + line.text().length();
  }

  public synchronized Tail tail() {
    return new Tail(dropped, List.copyOf(lines));
  }
}
