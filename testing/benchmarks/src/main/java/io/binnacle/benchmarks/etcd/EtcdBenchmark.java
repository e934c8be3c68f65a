package io.binnacle.benchmarks.etcd;

import io.binnacle.benchmarks.Flags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Has etcd and the built jar take turns at the same work of the same client, and prints a table.
public final class EtcdBenchmark {
  private static final Duration WARM_UP_TURN = Duration.ofSeconds(1);

  private final EtcdBenchmarkOptions options;
  private final Members etcd;
  private final Members binnacle;

  /// A line of the load program.
  private record Round(double perSecond, double median, double tail, double processorMicros) {
    static Round parse(String line) {
      double[] numbers =
          Stream.of(line.strip().split(" ", -1)).skip(1).mapToDouble(Double::parseDouble).toArray();
      return new Round(numbers[0], numbers[1], numbers[2], numbers[3]);
    }

    static Round middle(List<Round> rounds) {
      return rounds.stream()
          .sorted(Comparator.comparingDouble(Round::perSecond))
          .toList()
          .get(rounds.size() / 2);
    }

    String cell() {
      return String.format(Locale.ROOT, "%,.0f (%.2f, %.1f)", perSecond, median, tail);
    }
  }

  private EtcdBenchmark(EtcdBenchmarkOptions options, Members etcd, Members binnacle) {
    this.options = options;
    this.etcd = etcd;
    this.binnacle = binnacle;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    EtcdBenchmarkOptions options =
        Flags.parseOrExit(arguments, EtcdBenchmarkOptions::parse, EtcdBenchmarkOptions.USAGE);
    Path folder = Files.createTempDirectory(options.directory(), "etcd-benchmark");
    try (Members binnacle = new Members(options, folder);
        Members etcd = new Members(options, folder)) {
      binnacle.startBinnacle();
      etcd.startEtcd();
      new EtcdBenchmark(options, etcd, binnacle).run();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private void run() throws IOException, InterruptedException {
    warmUp(binnacle, options.warmUp());
    warmUp(etcd, Duration.ZERO);
    System.out.println("| work | etcd | Binnacle | Binnacle / etcd | etcd, µs | Binnacle, µs |");
    System.out.println("|---|---|---|---|---|---|");
    for (String work : options.works()) {
      compare(work);
    }
  }

  /// Does every work at least once.
  private void warmUp(Members side, Duration duration) throws IOException, InterruptedException {
    side.load(WARM_UP_TURN, List.of("fill"));
    long deadline = System.nanoTime() + duration.toNanos();
    do {
      side.load(WARM_UP_TURN, options.works());
    } while (System.nanoTime() - deadline < 0);
  }

  private void compare(String work) throws IOException, InterruptedException {
    List<Round> ofEtcd = new ArrayList<>();
    List<Round> ofBinnacle = new ArrayList<>();
    for (int i = 0; i < options.rounds(); i++) {
      ofEtcd.add(Round.parse(etcd.load(options.round(), List.of(work))));
      ofBinnacle.add(Round.parse(binnacle.load(options.round(), List.of(work))));
    }
    Round theirs = Round.middle(ofEtcd);
    Round ours = Round.middle(ofBinnacle);
    System.out.printf(
        Locale.ROOT,
        "| %s | %s | %s | %.2f | %,.1f | %,.1f |%n",
        work,
        theirs.cell(),
        ours.cell(),
        ours.perSecond() / theirs.perSecond(),
        theirs.processorMicros(),
        ours.processorMicros());
  }
}
