package io.binnacle.cli.run;

import io.binnacle.kinds.localprocess.ProcessLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Copies a program's output to this process's, and keeps the latest lines for `kubectl logs`.
/// Thread-safe.
final class ProgramOutput {
  /// Fits in one request even if JSON escapes every character.
  private static final int MAX_PENDING_CHARACTERS = 400_000;

  /// A daemon that the program has started can keep the pipes open.
  private static final Duration END_TIMEOUT = Duration.ofSeconds(5);

  private final Deque<String> pending = new ArrayDeque<>();
  private final List<Thread> readers = new CopyOnWriteArrayList<>();
  private final Consumer<String> observer;
  private int pendingCharacters;

  /// @param observer receives each line
  ProgramOutput(Consumer<String> observer) {
    this.observer = observer;
  }

  void copy(InputStream from, PrintStream to) {
    readers.add(Thread.ofPlatform().daemon().name("program-output").start(() -> read(from, to)));
  }

  private void read(InputStream from, PrintStream to) {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    byte[] buffer = new byte[ProcessLog.MAX_LINE_LENGTH];
    try {
      for (int length = from.read(buffer); length >= 0; length = from.read(buffer)) {
        // At once, because a debugger's prompt ends no line.
        to.write(buffer, 0, length);
        to.flush();
        for (int i = 0; i < length; i++) {
          if (buffer[i] == '\n' || line.size() == ProcessLog.MAX_LINE_LENGTH) {
            finish(line);
          }
          if (buffer[i] != '\n') {
            line.write(buffer[i]);
          }
        }
      }
    } catch (IOException closed) {
      // The program has been terminated.
    }
    if (line.size() > 0) {
      finish(line);
    }
  }

  private synchronized void finish(ByteArrayOutputStream line) {
    pending.addLast(line.toString(StandardCharsets.UTF_8));
    line.reset();
    observer.accept(pending.getLast());
    pendingCharacters += pending.getLast().length() + 1;
    while (pendingCharacters > MAX_PENDING_CHARACTERS) {
      pendingCharacters -= pending.removeFirst().length() + 1;
    }
  }

  synchronized boolean hasLines() {
    return !pending.isEmpty();
  }

  synchronized List<String> takeLines() {
    List<String> lines = List.copyOf(pending);
    pending.clear();
    pendingCharacters = 0;
    return lines;
  }

  /// Waits for the last output of a program that has exited.
  void awaitEnd() throws InterruptedException {
    for (Thread reader : readers) {
      reader.join(END_TIMEOUT);
    }
  }
}
