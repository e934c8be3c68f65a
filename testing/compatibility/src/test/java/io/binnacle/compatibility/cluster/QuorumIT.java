package io.binnacle.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.cluster.ServerClient.Answer;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What three servers promise of reads and writes while some of them are paused or gone.
@Tag(Tier.FULL)
class QuorumIT {
  private static final int READERS = 4;
  private static final Duration WITHIN = Duration.ofMinutes(3);

  private static Cluster cluster;

  /// All tests leave the servers as they found them.
  @BeforeAll
  static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    cluster = Cluster.of(3, directory);
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /// Which server sleeps.
  enum Sleeper {
    LEADER,
    FOLLOWER
  }

  @ParameterizedTest
  @EnumSource
  @Tag(Suite.FAULTS)
  void pausedServerReturnsNoStaleReads(Sleeper which) throws Exception {
    try (ExecutorService readers = Executors.newCachedThreadPool()) {
      awaitWrite(cluster.servers().getFirst(), "0");
      int answered = 0;
      IntPredicate rounds = TestRun.current().rounds(1, 100);
      int round = 0;
      while (rounds.test(round)) {
        round++;
        Server leader = cluster.leader();
        int led = cluster.servers().indexOf(leader);
        Server sleeper =
            which == Sleeper.LEADER ? leader : cluster.servers().get((led + 1 + round % 2) % 3);
        Server other = cluster.servers().get((cluster.servers().indexOf(sleeper) + 1) % 3);
        sleeper.pause();
        String value = Integer.toString(round);
        awaitWrite(other, value);
        List<CompletableFuture<Answer>> reads = new ArrayList<>();
        for (int i = 0; i < READERS; i++) {
          // Some are asked while it still sleeps, and answered first thing when it wakes.
          reads.add(CompletableFuture.supplyAsync(() -> sleeper.client().get("slept"), readers));
        }
        sleeper.resume();
        reads.add(CompletableFuture.completedFuture(awaitRead(sleeper)));
        for (CompletableFuture<Answer> read : reads) {
          Answer answer = read.join();
          if (answer.ok()) {
            answered++;
            assertThat(answer.shown().value())
                .as("round %s: %s after it slept", round, sleeper.name())
                .isEqualTo(value);
          }
        }
      }
      System.out.printf(
          "a %s slept %d times, %d reads answered%n",
          which.name().toLowerCase(Locale.ROOT), round, answered);
    }
  }

  @Test
  void anIsolatedMemberServesLocalReadsButNoWrites() throws Exception {
    Server left = cluster.servers().getFirst();
    awaitWrite(left, "before");
    cluster.servers().get(1).kill();
    cluster.servers().get(2).kill();
    awaitRefusal(() -> left.client().update("slept", 0, "alone"));
    assertThat(left.client().getLocal("slept").shown().value()).isEqualTo("before");
    awaitRefusal(() -> left.client().get("slept"));
    cluster.servers().get(1).launch();
    cluster.servers().get(2).launch();
    cluster.servers().get(1).awaitReady();
    cluster.servers().get(2).awaitReady();
    awaitWrite(left, "after");
    assertThat(left.client().get("slept").shown().value()).isEqualTo("after");
  }

  /// Requests until the server refuses one in the time that a client has for each. A slow machine
  /// may need more than one, of which none may succeed.
  private static void awaitRefusal(Supplier<Answer> request) {
    long deadline = System.nanoTime() + WITHIN.toNanos();
    Answer answer = request.get();
    while (answer.status() < 500) {
      assertThat(answer.ok()).as("alone: %s", answer).isFalse();
      assertThat(System.nanoTime() - deadline).as("not refused: %s", answer).isNegative();
      answer = request.get();
    }
  }

  private static Answer awaitRead(Server server) {
    long deadline = System.nanoTime() + WITHIN.toNanos();
    Answer answer = server.client().get("slept");
    while (!answer.ok()) {
      assertThat(System.nanoTime() - deadline)
          .as("no read through %s: %s", server.name(), answer)
          .isNegative();
      answer = server.client().get("slept");
    }
    return answer;
  }

  /// Writes through a server as soon as there is a majority.
  private static void awaitWrite(Server server, String value) {
    long deadline = System.nanoTime() + WITHIN.toNanos();
    Answer answer = write(server, value);
    while (!answer.ok()) {
      assertThat(System.nanoTime() - deadline)
          .as("no write through %s: %s", server.name(), answer)
          .isNegative();
      answer = write(server, value);
    }
  }

  private static Answer write(Server server, String value) {
    Answer updated = server.client().update("slept", 0, value);
    return updated.status() == 404 ? server.client().create("slept", value) : updated;
  }
}
