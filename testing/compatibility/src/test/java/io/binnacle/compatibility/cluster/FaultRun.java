package io.binnacle.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.cluster.ServerClient.Answer;
import io.binnacle.testing.FaultTally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Clients and watches work with a cluster while it is harmed; then all that they saw is judged.
final class FaultRun {
  private static final Duration CATCHES_UP_WITHIN = Duration.ofMinutes(3);

  /// So many writes at least, however slow the machine is, if they come within this time.
  private static final int WRITES = 50;

  /// So many between one harm and the next.
  private static final int WRITES_BETWEEN = 25;

  private static final Duration WORKS_WITHIN = Duration.ofSeconds(20);
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final Duration LEASED = Duration.ofMinutes(59);
  private static final String EVENTS = "/api/v1/namespaces/default/events";

  private final Cluster cluster;
  private final Violations violations = new Violations();

  FaultRun(Cluster cluster) {
    this.cluster = cluster;
  }

  /// @param clientsPerServer how many work on each server at once
  void run(Duration time, int clientsPerServer) throws Exception {
    try (FaultTally tally = FaultTally.begin(FaultRun.class)) {
      run(time, clientsPerServer, tally);
    }
  }

  private void run(Duration time, int clientsPerServer, FaultTally tally) throws Exception {
    long seed = tally.seed();
    List<Server> servers = cluster.servers();
    long began = System.nanoTime();
    createEvent(servers.getFirst());
    long start = servers.getFirst().client().list("?limit=1").revision();
    List<Watcher> watchers = new ArrayList<>();
    Workload workload = new Workload("r", servers, violations);
    LargeObjects largeObjects = new LargeObjects(cluster, violations, seed);
    LeaseHolders holders = new LeaseHolders(cluster.leaseClients(), violations, seed);
    VoteWatch votes = new VoteWatch(servers, violations);
    Nemesis nemesis = new Nemesis(cluster, seed, violations, votes);
    try (holders;
        votes) {
      for (int i = 0; i < servers.size(); i++) {
        watchers.add(new Watcher(servers, i, start, violations, seed + i));
      }
      workload.start(clientsPerServer, seed);
      largeObjects.start();
      long end = System.nanoTime() + time.toNanos();
      long latest = end + PATIENCE.toNanos();
      while (violations.all().isEmpty()
          && System.nanoTime() < latest
          && (System.nanoTime() < end || workload.acknowledged().size() < WRITES)) {
        int before = workload.acknowledged().size();
        nemesis.round();
        awaitWork(workload, before + WRITES_BETWEEN);
      }
      workload.end();
      largeObjects.end();
      awaitWatches(watchers);
    } finally {
      workload.end();
      largeObjects.end();
      watchers.forEach(Watcher::close);
      tally.countFaults(nemesis.done().size());
      tally.countOperations(workload.checked() + holders.answers());
      System.out.println(
          "seed "
              + seed
              + ": "
              + workload.calls()
              + " calls, "
              + workload.acknowledged().size()
              + " writes acknowledged, "
              + largeObjects.checked()
              + " large objects checked, "
              + holders.ends()
              + " leases ended, watches resumed "
              + watchers.stream().map(Watcher::timesResumed).toList()
              + " times, after\n  "
              + String.join("\n  ", nemesis.done()));
    }
    workload.judge();
    Map<String, List<Watcher.Seen>> seen = new LinkedHashMap<>();
    watchers.forEach(watcher -> seen.put(watcher.name(), watcher.events()));
    new SeenChanges(seen, violations).judge(workload.acknowledged().values());
    judgeStates();
    for (Server server : servers) {
      largeObjects.judge(server, answered(() -> LargeObjects.list(server)));
    }
    judgeLeases(Duration.ofNanos(System.nanoTime() - began));
    assertThat(violations.all())
        .as("seed %s, harm %s, logs %s", seed, nemesis.done(), logs())
        .isEmpty();
    assertThat(workload.acknowledged())
        .as("acknowledged writes")
        .hasSizeGreaterThanOrEqualTo(WRITES);
    if (cluster.network().isPresent()) {
      assertThat(holders.answers()).as("answers about leases").isPositive();
    }
  }

  /// An object that a lease of an hour keeps.
  private static void createEvent(Server server) {
    String event =
        """
        {"apiVersion":"v1","kind":"Event","metadata":{"name":"leased"},
        "involvedObject":{"kind":"ConfigMap","namespace":"default","name":"any"}}
        """;
    long deadline = System.nanoTime() + CATCHES_UP_WITHIN.toNanos();
    Answer made = server.client().send("POST", EVENTS, event);
    // A slow machine may need more than one attempt, of which the first may have done it.
    while (!made.ok() && made.status() != 409) {
      assertThat(System.nanoTime() - deadline).as("an event: %s", made).isNegative();
      made = server.client().send("POST", EVENTS, event);
    }
  }

  /// A lease may end late, never early, whatever clocks and leaders did.
  private void judgeLeases(Duration age) {
    if (age.compareTo(LEASED) < 0) {
      for (Server server : cluster.servers()) {
        Answer found = answered(() -> server.client().send("GET", EVENTS, ""));
        if (!found.body().contains("\"name\":\"leased\"")) {
          violations.add("what a lease of an hour keeps is not there after " + age + ": " + found);
        }
      }
    }
  }

  private List<String> logs() {
    return cluster.servers().stream()
        .map(server -> server.data().resolveSibling("").toString())
        .toList();
  }

  /// Lets clients work between one harm and the next, so that there is something to harm.
  private static void awaitWork(Workload workload, int writes) throws InterruptedException {
    long deadline = System.nanoTime() + WORKS_WITHIN.toNanos();
    while (workload.acknowledged().size() < writes && System.nanoTime() - deadline < 0) {
      Thread.sleep(20);
    }
  }

  /// Asks until it succeeds: a slow machine may need more than one attempt.
  private static Answer answered(Supplier<Answer> request) {
    long deadline = System.nanoTime() + CATCHES_UP_WITHIN.toNanos();
    Answer answer = request.get();
    while (!answer.ok() && System.nanoTime() - deadline < 0) {
      answer = request.get();
    }
    return answer;
  }

  /// Waits until every watch has come to a write that is after all others.
  private void awaitWatches(List<Watcher> watchers) throws InterruptedException {
    AtomicInteger attempts = new AtomicInteger();
    Answer last =
        answered(
            () ->
                cluster
                    .servers()
                    .getFirst()
                    .client()
                    .create("last-" + attempts.incrementAndGet(), "last"));
    if (!last.ok()) {
      violations.add("the last write failed: " + last);
      return;
    }
    long deadline = System.nanoTime() + CATCHES_UP_WITHIN.toNanos();
    while (!watchers.stream().allMatch(watcher -> watcher.reached() >= last.revision())) {
      if (System.nanoTime() - deadline > 0) {
        violations.add(
            "watches are at "
                + watchers.stream().map(Watcher::reached).toList()
                + ", the newest revision is "
                + last.revision());
        return;
      }
      Thread.sleep(20);
    }
  }

  /// Every server must show the same objects, also those of its own memory.
  private void judgeStates() throws InterruptedException {
    Answer latest = answered(() -> cluster.servers().getFirst().client().list(""));
    if (!latest.ok()) {
      violations.add("the state cannot be listed: " + latest);
      return;
    }
    String exact = "?resourceVersionMatch=Exact&resourceVersion=" + latest.revision();
    for (Server server : cluster.servers()) {
      // The server may not have come so far; a consistent list makes it.
      answered(() -> server.client().list("?limit=1"));
      Answer same = answered(() -> server.client().list(exact));
      if (!same.body().equals(latest.body())) {
        violations.add(
            server.name()
                + " shows another state at revision "
                + latest.revision()
                + ": "
                + same.status()
                + " "
                + same.body().length()
                + " against "
                + latest.body().length());
      }
    }
  }
}
