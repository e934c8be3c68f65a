package io.binnacle.servertests.fuzz;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Allocations;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives inputs to one parser, and keeps what went wrong: the shortest input for each defect.
/// Confined to one thread at a time, which may not be virtual: the JVM counts nothing for those.
final class ParserExamination {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /// What any input may allocate, and what each of its bytes may add.
  private static final long FREE_BYTES = 16 << 20;

  private static final long BYTES_PER_BYTE = 20_000;

  /// In processor time, so that a busy machine does not count.
  private static final Duration HANGING = Duration.ofSeconds(20);

  private final Parser parser;
  private final Map<String, Finding> findings = new LinkedHashMap<>();
  private volatile byte[] current = new byte[0];
  private long inputs;
  private long taken;

  private record Finding(String what, Bytes input) {}

  ParserExamination(Parser parser) {
    this.parser = parser;
  }

  static long nanos() {
    return THREADS.getCurrentThreadCpuTime();
  }

  /// Returns whether the parser took the input.
  boolean examine(byte[] input) {
    return examine(input, BYTES_PER_BYTE);
  }

  boolean examine(byte[] input, long bytesPerByte) {
    inputs++;
    long allowed = FREE_BYTES + bytesPerByte * input.length;
    Allocations.Measured<Boolean> first = Allocations.measure(() -> read(input));
    boolean isTaken = first.result();
    if (first.bytes() > allowed) {
      // The first time may have loaded classes.
      long bytes = Allocations.of(() -> read(input));
      if (bytes > allowed) {
        note("memory", "allocated " + bytes + " bytes", input);
      }
    }
    taken += isTaken ? 1 : 0;
    return isTaken;
  }

  /// Like [#examine], whatever it costs.
  boolean read(byte[] input) {
    current = input;
    try {
      Object result = parser.reading().read(input);
      return !Boolean.FALSE.equals(result) && !Optional.empty().equals(result);
    } catch (Throwable failure) {
      if (!isRefusal(failure)) {
        List<String> frames = frames(failure);
        String place = failure instanceof StackOverflowError ? "" : frames.toString();
        note(failure.getClass() + place, "%.700s at %s".formatted(failure, frames), input);
      }
      return false;
    }
  }

  private static boolean isRefusal(Throwable failure) {
    return failure instanceof ApiException
        || !(failure instanceof RuntimeException || failure instanceof Error);
  }

  private static List<String> frames(Throwable failure) {
    return Stream.of(failure.getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("io.binnacle"))
        .limit(2)
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .toList();
  }

  void note(String defect, String what, byte[] input) {
    findings.merge(
        defect,
        new Finding(what, Bytes.wrap(input)),
        (old, found) -> found.input().length() < old.input().length() ? found : old);
  }

  /// Runs examinations on a thread with a stack as large as a request's, until they end or hang.
  void watch(Runnable examinations) throws Exception {
    FutureTask<Boolean> task = new FutureTask<>(examinations, true);
    Thread thread = Thread.ofPlatform().daemon().stackSize(1 << 20).start(task);
    byte[] seen = current;
    long since = 0;
    while (!thread.join(Duration.ofMillis(500))) {
      long now = THREADS.getThreadCpuTime(thread.threadId());
      if (!Arrays.equals(seen, current)) {
        seen = current;
        since = now;
      } else if (now - since > HANGING.toNanos()) {
        throw new AssertionError(
            parser + " hangs at " + List.of(thread.getStackTrace()) + " for " + printed(seen));
      }
    }
    task.get();
  }

  List<String> findings() {
    return findings.values().stream()
        .map(found -> parser + ": " + found.what() + " for " + printed(found.input().toArray()))
        .toList();
  }

  String summary(long nanos) {
    return "%-24s %9d inputs, %9d taken, %6.1f s".formatted(parser, inputs, taken, nanos / 1e9);
  }

  private static String printed(byte[] input) {
    return input.length
        + " bytes: "
        + new String(input, 0, Math.min(input.length, 1500), StandardCharsets.ISO_8859_1)
            .chars()
            .mapToObj(c -> c < ' ' || c > '~' ? "\\x%02x".formatted(c) : Character.toString(c))
            .collect(Collectors.joining());
  }
}
