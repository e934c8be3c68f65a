package io.binnacle.server.lifecycle;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the stacks of all threads, including virtual ones. Threads with the same stack, such as
/// those of thousands of watches, share a line.
public final class ThreadDump {
  private static final Logger LOG = LoggerFactory.getLogger(ThreadDump.class);
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);
  private static final int MAX_FRAMES = 40;
  private static final int MAX_STACKS = 500;
  private static final String FRAME = "at ";

  /// The descriptions of the threads by their stack.
  private final Map<String, List<String>> threads = new LinkedHashMap<>();

  private ThreadDump() {}

  /// Waits at most two seconds, since the disk or the log may be what is stuck. Afterward, the dump
  /// continues in the background.
  public static void log(String reason) {
    try {
      Thread.ofPlatform()
          .daemon()
          .name("thread-dump")
          .start(() -> new ThreadDump().write(reason))
          .join(MAX_WAIT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(String reason) {
    LOG.atError().addKeyValue("reason", reason).log("dumping all threads");
    try {
      addAllThreads();
    } catch (IOException e) {
      LOG.atError()
          .addKeyValue("cause", e)
          .log("cannot write a temporary file; dumping only platform threads");
      Thread.getAllStackTraces().forEach((thread, stack) -> add(thread.getName(), List.of(stack)));
    }
    threads.entrySet().stream()
        .limit(MAX_STACKS)
        .forEach(
            same ->
                LOG.atError()
                    .addKeyValue("thread", same.getValue().getFirst())
                    .addKeyValue("count", same.getValue().size())
                    .addKeyValue("stack", same.getKey())
                    .log("thread dump"));
  }

  /// The JVM lists virtual threads only in a file.
  private void addAllThreads() throws IOException {
    Path directory = Files.createTempDirectory("binnacle-threads-");
    Path file = directory.resolve("threads.txt").toAbsolutePath();
    try {
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpThreads(file.toString(), ThreadDumpFormat.TEXT_PLAIN);
      try (BufferedReader lines = Files.newBufferedReader(file)) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          if (line.startsWith("#")) {
            add(line.replace("\"", ""), readFrames(lines));
          }
        }
      }
    } finally {
      Files.deleteIfExists(file);
      Files.delete(directory);
    }
  }

  private static List<String> readFrames(BufferedReader lines) throws IOException {
    List<String> frames = new ArrayList<>();
    for (String line = lines.readLine(); line != null && !line.isEmpty(); line = lines.readLine()) {
      String text = line.strip();
      if (text.startsWith(FRAME)) {
        frames.add(text.substring(FRAME.length()));
      }
    }
    return frames;
  }

  private void add(String thread, List<?> frames) {
    threads.computeIfAbsent(inOneLine(frames), _ -> new ArrayList<>()).add(thread);
  }

  static String stackOf(Thread thread) {
    return inOneLine(List.of(thread.getStackTrace()));
  }

  private static String inOneLine(List<?> frames) {
    return frames.stream()
        .limit(MAX_FRAMES)
        .map(Object::toString)
        .collect(Collectors.joining(" < "));
  }
}
