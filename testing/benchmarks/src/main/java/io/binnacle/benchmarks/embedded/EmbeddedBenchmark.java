package io.binnacle.benchmarks.embedded;

import com.sun.management.OperatingSystemMXBean;
import io.binnacle.benchmarks.Flags;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.test.ControlPlane;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/// Starts control planes in this JVM as tests do, and measures how long that takes and how much
/// heap they need.
public final class EmbeddedBenchmark {
  private static final int STARTS = 20;
  private static final int OBJECTS = 20;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double BYTES_PER_MIB = 1 << 20;

  private EmbeddedBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    EmbeddedOptions options =
        Flags.parseOrExit(arguments, EmbeddedOptions::parse, EmbeddedOptions.USAGE);
    System.setProperty("binnacle.jar", options.jar().toString());
    System.out.println("| work | aim | measured |\n|---|---|---|");
    run(options);
    System.exit(0);
  }

  private static void run(EmbeddedOptions options) throws Exception {
    Times first = new Times();
    try (ControlPlane warm = first.measure(ControlPlane::start)) {
      row("first start in a JVM, ms (CPU ms)", "", first.text());
      Times starts = new Times();
      for (int i = 0; i < STARTS; i++) {
        starts.measure(ControlPlane::start).close();
      }
      row("start without a fork, ms: median, p99 (CPU ms)", "", starts.text());
      Times forks = new Times();
      Times requests = new Times();
      for (int i = 0; i < options.rounds(); i++) {
        try (ControlPlane fork = forks.measure(warm::fork)) {
          requests.measure(
              () -> {
                createObjects(fork, 1);
                return fork;
              });
        }
      }
      row("fork, ms: median, p99 (CPU ms)", "50", forks.text());
      row("its first write, ms: median, p99 (CPU ms)", "", requests.text());
      runAtOnce(warm, options.atOnce());
    }
  }

  /// Forks control planes in parallel, and keeps all of them until the heap was measured.
  private static void runAtOnce(ControlPlane warm, int count) throws Exception {
    double before = heapAfterCollection();
    List<ControlPlane> running = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
      List<Future<ControlPlane>> forks = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        forks.add(
            threads.submit(
                () -> {
                  ControlPlane fork = warm.fork();
                  createObjects(fork, OBJECTS);
                  return fork;
                }));
      }
      for (Future<ControlPlane> fork : forks) {
        running.add(fork.get());
      }
      double heap = heapAfterCollection();
      row(
          "heap with %d control planes at once, each with %d objects, MiB (with one)"
              .formatted(count, OBJECTS),
          "2,048",
          "%,.0f (%,.0f)".formatted(heap, before));
    } finally {
      running.forEach(ControlPlane::close);
    }
  }

  private static void createObjects(ControlPlane target, int count) {
    for (int i = 0; i < count; i++) {
      HttpCall call =
          new HttpCall(
              "POST",
              "/api/v1/namespaces/default/configmaps",
              Map.of("Content-Type", List.of("application/json")),
              ByteBuffer.wrap(
                  ("{\"metadata\":{\"name\":\"object-" + i + "\"}}")
                      .getBytes(StandardCharsets.UTF_8)));
      try (HttpReply reply = target.send(call)) {
        if (reply.status() != 201) {
          throw new IllegalStateException(
              "a create was answered with "
                  + new String(reply.body().readAllBytes(), StandardCharsets.UTF_8));
        }
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private static double heapAfterCollection() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / BYTES_PER_MIB;
  }

  private static void row(String work, String aim, String measured) {
    System.out.println("| " + work + " | " + aim + " | " + measured + " |");
  }

  /// Collects the durations of calls. Reports only the second half: during the first, the JVM still
  /// compiles.
  private static final class Times {
    private static final OperatingSystemMXBean PROCESS =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private final List<Long> nanos = new ArrayList<>();
    private final List<Long> processorNanos = new ArrayList<>();

    <T> T measure(Supplier<T> call) {
      long processor = PROCESS.getProcessCpuTime();
      long began = System.nanoTime();
      T result = call.get();
      nanos.add(System.nanoTime() - began);
      processorNanos.add(PROCESS.getProcessCpuTime() - processor);
      return result;
    }

    String text() {
      List<Long> later = nanos.subList(nanos.size() / 2, nanos.size()).stream().sorted().toList();
      double processor =
          processorNanos.subList(nanos.size() / 2, nanos.size()).stream()
              .mapToLong(Long::longValue)
              .average()
              .orElseThrow();
      return String.format(
          Locale.ROOT,
          "%.1f, %.1f (%.1f)",
          later.get(later.size() / 2) / NANOS_PER_MILLI,
          later.get(later.size() * 99 / 100) / NANOS_PER_MILLI,
          processor / NANOS_PER_MILLI);
    }
  }
}
