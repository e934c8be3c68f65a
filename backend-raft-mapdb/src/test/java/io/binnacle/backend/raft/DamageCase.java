package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.backend.raft.peer.log.LogFile;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/// Damages one file of one member, and checks the outcome. Its only help is that of a service
/// manager, which restarts the damaged member when it exits.
record DamageCase(Role role, StoreFile file, FileDamage damage, State state, Sequel sequel) {

  enum Role {
    LONE,
    LEADER,
    FOLLOWER
  }

  enum State {
    RUNNING,
    STOPPED
  }

  enum Sequel {
    RESTART,
    JOIN,
    FAILOVER
  }

  static List<DamageCase> all() {
    List<DamageCase> cases = new ArrayList<>();
    for (Role role : Role.values()) {
      for (StoreFile file : StoreFile.values()) {
        for (FileDamage damage : FileDamage.values()) {
          for (State state : State.values()) {
            Stream.of(Sequel.values())
                .filter(sequel -> role != Role.LONE || sequel != Sequel.FAILOVER)
                .forEach(sequel -> cases.add(new DamageCase(role, file, damage, state, sequel)));
          }
        }
      }
    }
    return cases;
  }

  String name() {
    return "%s-%s-%s-%s-%s".formatted(role, file, damage, state, sequel).toLowerCase(Locale.ROOT);
  }

  void run(Path directory, long seed) throws Exception {
    Random random = new Random(seed + name().hashCode());
    try (RecordedCluster cluster =
        new RecordedCluster(directory, random, RaftMember.ELECTION_TIMEOUT)) {
      cluster.fill(role == Role.LONE ? new String[] {"a"} : new String[] {"a", "b", "c"});
      Cluster members = cluster.members();
      String victim = role == Role.FOLLOWER ? members.follower() : members.leader();
      if (state == State.STOPPED) {
        members.stop(victim);
      }
      Path path = file.in(members.path(victim));
      damage(path, random);
      try {
        continueAfterDamage(cluster, victim, random);
      } catch (StorageException refusal) {
        if (role != Role.LONE
            || !file.isOnlyCopy()
            || refusal.reason() != StorageException.Code.CORRUPT) {
          throw refusal;
        }
        assertThat(refusal)
            .hasMessageContaining("binnacle recover")
            .message()
            .containsPattern(patternFor(path));
        assertThat(cluster.lastGoodState(victim).losses())
            .anyMatch(loss -> loss.contains("writes after revision"));
      }
    }
  }

  /// An open file may have been closed since.
  private static String patternFor(Path log) {
    return "log_(inprogress_)?" + LogFile.of(log).orElseThrow().first() + "\\b";
  }

  private void damage(Path path, Random random) throws IOException {
    if (file == StoreFile.PEERS && damage == FileDamage.CHANGED_BIT) {
      // Not in an address, which could become that of a stranger.
      byte[] bytes = Files.readAllBytes(path);
      bytes[random.nextInt(Files.readString(path).indexOf("127."))] ^=
          (byte) (1 << random.nextInt(Byte.SIZE));
      Files.write(path, bytes);
    } else {
      damage.apply(path, random);
    }
  }

  /// @throws StorageException if the damaged member does not start
  private void continueAfterDamage(RecordedCluster cluster, String victim, Random random)
      throws Exception {
    Cluster members = cluster.members();
    if (state == State.STOPPED) {
      members.start(victim);
    } else if (random.nextBoolean()) {
      // Otherwise the sequel comes before the scrubber does.
      supervise(
          members,
          victim,
          () -> members.member(victim).maintenance().scrubbing().orElseThrow().scrub());
    }
    Bytes value = cluster.randomValue();
    supervise(members, victim, () -> cluster.put("/after-damage", value));
    switch (sequel) {
      case RESTART -> members.restart(victim);
      case JOIN -> join(cluster, victim);
      case FAILOVER -> failOver(members, victim);
    }
    supervise(members, victim, () -> cluster.put("/after-sequel", value));
    supervise(members, victim, cluster::assertHealthy);
    for (String name : cluster.names()) {
      if (!name.equals(victim)) {
        assertThat(members.failure(name)).as(name).isEmpty();
        assertThat(members.member(name).maintenance().fileProblems()).as(name).isEmpty();
      }
    }
    cluster.close();
    for (String name : cluster.names()) {
      assertThat(members.stopped(name).maintenance().verification().orElseThrow().verify())
          .as(name)
          .isEmpty();
    }
  }

  private static void join(RecordedCluster cluster, String victim) throws Exception {
    RaftBackend joining = cluster.prepare("new");
    FutureTask<RaftBackend> join =
        new FutureTask<>(
            () -> {
              joining.start();
              return joining;
            });
    Thread.ofPlatform().daemon().start(join);
    try {
      supervise(cluster.members(), victim, () -> assertThat(join).isDone());
      join.get();
    } finally {
      join.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  private static void failOver(Cluster members, String victim) throws Exception {
    String leader = members.leader();
    members.stop(leader);
    // If the damaged member exits meanwhile, the last one has no quorum.
    Cluster.await(() -> members.leading().isPresent() || members.failure(victim).isPresent());
    members.restart(leader);
  }

  /// Repeats a step until it succeeds, and restarts the damaged member whenever it has failed.
  private static void supervise(Cluster members, String victim, RecordedCluster.Step step)
      throws Exception {
    for (int restarts = 0; ; restarts++) {
      RecordedCluster.retry(
          () -> {
            if (members.failure(victim).isEmpty()) {
              step.run();
            }
          });
      if (members.failure(victim).isEmpty()) {
        return;
      }
      assertThat(restarts).as("restarts before: %s", members.failure(victim)).isZero();
      members.restart(victim);
    }
  }
}
