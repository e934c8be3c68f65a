package io.binnacle.backend.raft.simulation;

import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.spi.storage.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/// One seed's run: forms a cluster, puts it through rounds of faults and membership changes under
/// load, and then requires it to recover with a linearizable history.
final class Schedule {
  private static final int ROUNDS = 4;
  private static final int STEP_MILLIS = 10;

  /// Longer than Ratis waits for a joining member that is silent.
  private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration OVERLOAD_TIMEOUT = Duration.ofMinutes(15);

  private final Random random;
  private final Trace trace = new Trace();
  private final Clients clients = new Clients(trace);
  private final RatisPauses pauses;
  private final SimulatedCluster cluster;
  private final Faults faults;
  private final Administrator administrator;
  private final List<Thread> requests = new ArrayList<>();

  /// The members that have answered the last read after the faults.
  private List<RaftMember> served = List.of();

  /// @param directory is deleted at the end
  private Schedule(long seed, Path directory) {
    // Neighboring seeds would give `Random` similar first values.
    random = new Random(new SplittableRandom(seed).nextLong());
    pauses = new RatisPauses(new Random(random.nextLong()), trace);
    cluster = new SimulatedCluster(directory, new Random(random.nextLong()), trace);
    faults = new Faults(cluster, pauses, new Random(random.nextLong()), trace);
    administrator = new Administrator(cluster, clients, new Random(random.nextLong()), trace);
  }

  /// Runs a seed. The current thread must not be used for anything else afterward.
  ///
  /// @param whenClosing called when only the members remain to be closed
  /// @return the broken rule and the events that led to it; empty if all rules held
  static Optional<String> run(long seed, Path directory, Runnable whenClosing)
      throws IOException, InterruptedException {
    Schedule schedule = new Schedule(seed, directory);
    try (SimulatedCluster _ = schedule.cluster) {
      try {
        schedule.run();
      } finally {
        whenClosing.run();
      }
    }
    return schedule.trace.report();
  }

  private void run() throws IOException, InterruptedException {
    pauses.attach();
    cluster.network().setObserver(faults);
    if (random.nextInt(4) == 0) {
      cluster.foundTogether();
    } else {
      cluster.found();
    }
    int size = 3 + random.nextInt(3);
    // Otherwise the first joins meet faults too.
    if (random.nextInt(5) < 3) {
      grow(size);
    }
    faults.setEnabled(true);
    for (int round = 0; round < ROUNDS && !trace.hasViolation(); round++) {
      runRound(size);
    }
    faults.setEnabled(false);
    recover();
  }

  private void grow(int size) throws IOException {
    await(
        "the cluster has not formed",
        () -> {
          if (cluster.processes().size() < size) {
            administrator.addServer();
          }
          return cluster.processes().size() == size && !administrator.isBusy();
        });
  }

  private void runRound(int size) throws IOException {
    long revision = clients.finishedRevision();
    stepUntil(
        40,
        () -> {
          faults.heal();
          return clients.finishedRevision() > revision;
        });
    faults.arm();
    Optional<MemberProcess> leader = cluster.leader();
    if (leader.isPresent() && cluster.processes().size() > 2 && random.nextBoolean()) {
      replaceLeader(leader.get(), size);
    } else {
      if (random.nextBoolean()) {
        faults.inject();
      }
      changeMembers(size);
      stepUntil(5 + random.nextInt(10), () -> false);
      changeMembers(size);
      stepUntil(5 + random.nextInt(10), () -> false);
    }
    trace.add("the faults end");
    faults.heal();
  }

  /// Lets the others get ahead of a leader that still accepts requests.
  private void replaceLeader(MemberProcess former, int size) throws IOException {
    faults.depose(former);
    request(former, clients::write);
    BooleanSupplier isReplaced =
        () -> cluster.leader().filter(leader -> !leader.equals(former)).isPresent();
    stepUntil(50, isReplaced);
    cluster.leader().ifPresent(leader -> request(leader, this::writeAndReadOnLeaders));
    if (isReplaced.getAsBoolean() && random.nextInt(3) > 0) {
      changeMembers(size);
      stepUntil(25, () -> !administrator.isBusy());
    }
    stepUntil(random.nextInt(10), () -> false);
  }

  private void stepUntil(int maxSteps, BooleanSupplier condition) throws IOException {
    for (int step = 0;
        step < maxSteps && !trace.hasViolation() && !condition.getAsBoolean();
        step++) {
      step();
    }
  }

  private void changeMembers(int size) throws IOException {
    if (cluster.processes().size() < size && random.nextBoolean()) {
      administrator.addServer();
    } else {
      administrator.changeMembers();
    }
  }

  private void step() throws IOException {
    List<MemberProcess> processes = cluster.processes();
    MemberProcess process = processes.get(random.nextInt(processes.size()));
    switch (random.nextInt(12)) {
      case 0, 1 -> request(process, clients::write);
      case 2, 3, 4 -> leaders().forEach(leader -> request(leader, this::writeAndReadOnLeaders));
      case 5, 6 -> request(process, clients::read);
      case 7, 8 -> cluster.network().repeatOldCall();
      case 9 -> {
        if (random.nextInt(3) == 0) {
          process.member().ifPresent(member -> member.maintenance().snapshot());
        }
      }
      default -> requests.add(Thread.startVirtualThread(process::checkLog));
    }
    passTime();
  }

  /// Returns the members that take themselves for the leader.
  private List<MemberProcess> leaders() {
    return cluster.processes().stream()
        .filter(process -> process.member().filter(RaftMember::isLeader).isPresent())
        .toList();
  }

  /// A deposed leader is the most likely to miss a write.
  private boolean writeAndReadOnLeaders(MemberProcess process, RaftMember member) {
    return clients.write(process, member)
        && leaders().stream()
            .filter(leader -> !leader.equals(process))
            .allMatch(
                leader -> leader.member().filter(other -> clients.read(leader, other)).isPresent());
  }

  private void request(MemberProcess process, BiPredicate<MemberProcess, RaftMember> request) {
    process
        .member()
        .filter(_ -> process.hasStarted())
        .ifPresent(
            member ->
                requests.add(
                    Thread.startVirtualThread(
                        () -> {
                          boolean _ = request.test(process, member);
                        })));
  }

  private void passTime() throws IOException {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(STEP_MILLIS));
    cluster.inspect();
  }

  private void recover() throws IOException, InterruptedException {
    await(
        "no recovery",
        () -> {
          faults.heal();
          requests.removeIf(request -> !request.isAlive());
          return requests.isEmpty() && !administrator.isBusy() && allMembersServe();
        });
    if (!trace.hasViolation()) {
      cluster.processes().forEach(MemberProcess::checkLog);
      served.forEach(clients::checkHistory);
    }
  }

  /// Returns whether the leader accepts a write, which every voter and learner then reads.
  private boolean allMembersServe() {
    Optional<MemberProcess> leader = cluster.leader();
    Optional<RaftStatus> status = leader.flatMap(SimulatedCluster::status);
    if (status.isEmpty()
        || leader.get().member().filter(member -> clients.write(leader.get(), member)).isEmpty()) {
      return false;
    }
    served =
        cluster.processes().stream()
            .filter(process -> status.get().isConfigured(process.id()))
            .flatMap(
                process ->
                    process.member().filter(member -> clients.read(process, member)).stream())
            .toList();
    return served.size() == status.get().others().size() + 1;
  }

  /// No member can keep timeouts of milliseconds on a machine that is overloaded, so only the time
  /// counts in which the members' threads get to run promptly.
  private void await(String problem, BooleanSupplier condition) throws IOException {
    Deadline giveUp = Deadline.after(OVERLOAD_TIMEOUT);
    Duration waited = Duration.ZERO;
    while (!trace.hasViolation()) {
      long start = System.nanoTime();
      if (condition.getAsBoolean()) {
        return;
      }
      if (waited.compareTo(RECOVERY_TIMEOUT) > 0 || giveUp.passed()) {
        trace.violation(problem + " within " + waited.toSeconds() + " s\n" + cluster.describe());
      }
      passTime();
      if (isResponsive()) {
        waited = waited.plusNanos(System.nanoTime() - start);
      }
    }
  }

  private static boolean isResponsive() {
    Deadline deadline = Deadline.after(Duration.ofMillis(STEP_MILLIS));
    CompletableFuture.runAsync(() -> {}, Thread::startVirtualThread).join();
    return !deadline.passed();
  }
}
