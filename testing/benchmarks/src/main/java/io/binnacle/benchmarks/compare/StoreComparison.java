package io.binnacle.benchmarks.compare;

import io.binnacle.benchmarks.Flags;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Compares a store with etcd: puts and linearizable gets by few and by many clients.
///
/// Each side is a store whose members run in processes of their own. The processes keep running,
/// but work only on request. In a round all sides do the same work for the same time, one after the
/// other. Each row of the table begins with an unmeasured round, a long one for Binnacle's store:
/// with a single client the JVMs take long to compile the code, and until then their compilers
/// compete for the cores.
public final class StoreComparison {
  private static final int[] CLIENTS = {1, 64, 512};

  /// The first puts, whose keys the gets read.
  private static final int FILLING_CLIENTS = 64;

  private static final int FILLING_MILLIS = 5_000;

  private StoreComparison() {}

  /// Runs a comparison or, if the first argument is `side`, one member of a side.
  public static void main(String... arguments) throws Exception {
    if (arguments.length > 0 && arguments[0].equals("side")) {
      BenchmarkMember.main(Arrays.copyOfRange(arguments, 1, arguments.length));
      return;
    }
    CompareOptions options =
        Flags.parseOrExit(arguments, CompareOptions::parse, CompareOptions.USAGE);
    Path folder =
        Files.createTempDirectory(Files.createDirectories(options.directory()), "compare-");
    try {
      run(options, folder);
    } finally {
      deleteFolder(folder);
    }
  }

  private static void run(CompareOptions options, Path folder)
      throws IOException, InterruptedException {
    StoreLauncher launcher = new StoreLauncher(options, folder);
    List<BenchmarkedStore> sides = new ArrayList<>();
    try {
      // The clients of the first etcd connect to it; those of the second call its functions.
      sides.add(launcher.startEtcd("loopback"));
      sides.add(launcher.startEtcd("calls"));
      sides.add(launcher.startBinnacleStore());
      for (BenchmarkedStore side : sides) {
        side.measure("put", FILLING_CLIENTS, FILLING_MILLIS);
      }
      printTable(options, sides);
    } finally {
      for (BenchmarkedStore side : sides) {
        side.close();
      }
    }
  }

  private static void printTable(CompareOptions options, List<BenchmarkedStore> sides)
      throws IOException {
    StringBuilder head = new StringBuilder("| work | clients |");
    StringBuilder line = new StringBuilder("|---|---|");
    for (BenchmarkedStore side : sides) {
      head.append(' ').append(side.name()).append(" |");
      line.append("---|");
    }
    BenchmarkedStore binnacle = sides.getLast();
    for (BenchmarkedStore side : sides.subList(0, sides.size() - 1)) {
      head.append(' ').append(binnacle.name()).append(" / ").append(side.name()).append(" |");
      line.append("---|");
    }
    System.out.println(head + "\n" + line);
    for (String operation : List.of("put", "get")) {
      for (int clients : CLIENTS) {
        if (options.includes(operation, clients)) {
          System.out.println(measureRow(options, sides, operation, clients));
        }
      }
    }
  }

  private static String measureRow(
      CompareOptions options, List<BenchmarkedStore> sides, String operation, int clients)
      throws IOException {
    Map<BenchmarkedStore, List<Measurement>> rounds = new LinkedHashMap<>();
    for (BenchmarkedStore side : sides) {
      boolean runsOnJvm = side == sides.getLast();
      side.measure(operation, clients, runsOnJvm ? options.warmUpMillis() : options.roundMillis());
      rounds.put(side, new ArrayList<>());
    }
    for (int round = 0; round < options.rounds(); round++) {
      for (Map.Entry<BenchmarkedStore, List<Measurement>> sideRounds : rounds.entrySet()) {
        sideRounds
            .getValue()
            .add(sideRounds.getKey().measure(operation, clients, options.roundMillis()));
      }
    }
    StringBuilder row = new StringBuilder("| " + operation + " | " + clients + " |");
    List<Measurement> medians = rounds.values().stream().map(Measurement::median).toList();
    for (Measurement median : medians) {
      row.append(' ').append(median.text()).append(" |");
    }
    for (Measurement other : medians.subList(0, medians.size() - 1)) {
      row.append(
          String.format(Locale.ROOT, " %.2f |", medians.getLast().perSecond() / other.perSecond()));
    }
    return row.toString();
  }

  private static void deleteFolder(Path folder) throws IOException {
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.deleteIfExists(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path emptied, IOException failure)
              throws IOException {
            Files.deleteIfExists(emptied);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
