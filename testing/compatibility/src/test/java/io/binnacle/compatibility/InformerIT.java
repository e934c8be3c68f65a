package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.Arrangement;
import io.binnacle.distribution.server.Arrangements;
import io.binnacle.distribution.server.PlantedBug;
import io.binnacle.distribution.server.Served;
import io.binnacle.testing.FaultTally;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/// Informers and a watch of client-go, harmed at random while others write, and the server killed
/// under them: nothing is lost, told twice or told out of order. Of several nodes one is killed,
/// and the clients go on at the others, and then all at once. What they do is in
/// `go/clientgo/resume`.
@Tag(Tier.FULL)
class InformerIT {
  /// The program counts changes, not time. A busy machine makes 100 changes a second.
  private static final int CHANGES = Math.toIntExact(duration().toSeconds() * 100);

  private static final int OBJECTS = Math.max(1_000, CHANGES / 10);
  private static final int HARMS = Math.max(15, CHANGES / 1_000);
  private static final int KILLS = Math.max(2, CHANGES / 10_000);

  /// A change may take a hundredth of a second of a busy machine, a start a minute.
  private static final Duration ENDS_WITHIN =
      Duration.ofMillis((CHANGES + OBJECTS) * 10L).plusMinutes(KILLS + 2);

  @TempDir Path folder;

  private static Duration duration() {
    Duration usual = Duration.ofSeconds(30);
    TestRun run = TestRun.current();
    return run.isSuite(Suite.FAULTS) ? run.duration(usual, Duration.ofSeconds(1_000)) : usual;
  }

  @ParameterizedTest
  @Arrangements(usual = "raft-mapdb", external = true)
  @Tag(Suite.CLIENTS)
  @Tag(Suite.FAULTS)
  void noEventIsLostOrDuplicated(Arrangement arrangement) throws Exception {
    try (FaultTally tally = FaultTally.begin(InformerIT.class)) {
      follow(arrangement, tally);
    }
  }

  @Test
  @Tag(Tier.LONG)
  @Tag(Suite.PLANTED_BUGS)
  void aPlantedBugIsFound() throws Exception {
    PlantedBug.LOST_WATCH_EVENT.assertFoundBy(
        folder,
        () -> noEventIsLostOrDuplicated(Arrangement.alone("raft-mapdb")),
        "FAIL .*(none between|has seen step|the final list)");
  }

  private void follow(Arrangement arrangement, FaultTally tally) throws Exception {
    Path program = GoProgram.RESUME.path();
    int kills = arrangement.isDurable() ? KILLS : 0;
    Path complaints = folder.resolve("complaints.txt");
    Path home = Files.createDirectory(folder.resolve("server"));
    Served server = arrangement.start(home);
    try {
      Process process =
          new ProcessBuilder(command(program, server, kills, tally.seed()))
              .redirectError(complaints.toFile())
              .start();
      CompletableFuture.delayedExecutor(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS)
          .execute(process::destroyForcibly);
      List<String> told = new ArrayList<>();
      boolean othersGoOn = arrangement.nodes() > 1;
      try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
          PrintWriter in = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true)) {
        for (String line = out.readLine(); line != null; line = out.readLine()) {
          told.add(line);
          if (!line.equals("KILL")) {
            continue;
          }
          if (othersGoOn) {
            server.kill();
            in.println(server.address());
            server.revive();
          } else {
            server.close();
            server = arrangement.start(home);
            in.println(server.address());
          }
          othersGoOn = !othersGoOn && arrangement.nodes() > 1;
        }
      } finally {
        process.destroyForcibly();
      }
      assertThat(told)
          .as("ended with %s; complained: %s", process.waitFor(), tail(complaints))
          .contains("PASS")
          .noneMatch(line -> line.startsWith("FAIL"));
      assertThat(told).filteredOn("KILL"::equals).hasSize(kills);
      tally.countFaults(HARMS + kills);
      tally.countOperations(OBJECTS + CHANGES);
    } finally {
      server.close();
    }
  }

  private static List<String> command(Path program, Served server, int kills, long seed) {
    return List.of(
        program.toString(),
        "-kubeconfig",
        server.kubeconfig().toString(),
        "-objects",
        Integer.toString(OBJECTS),
        "-changes",
        Integer.toString(CHANGES),
        "-harms",
        Integer.toString(HARMS),
        "-kills",
        Integer.toString(kills),
        "-seed",
        Long.toUnsignedString(seed));
  }

  private static String tail(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
  }
}
