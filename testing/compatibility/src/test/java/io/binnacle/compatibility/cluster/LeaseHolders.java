package io.binnacle.compatibility.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/// Clients that take a short store lease, keep it alive for a while, and wait for its end, again
/// and again. A lease may end late, but never before its TTL has passed since the client asked for
/// the last renewal that succeeded. Thread-safe.
final class LeaseHolders implements AutoCloseable {
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final int HOLDERS_PER_NODE = 2;

  /// For several times the TTL, so that a new leader meets leases that live by renewals alone.
  private static final int MAX_RENEWALS = 80;

  private final List<LeaseClient> clients;
  private final Violations violations;
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicInteger answers = new AtomicInteger();
  private final AtomicInteger ends = new AtomicInteger();

  /// Starts the holders.
  ///
  /// @param clients one for each server, which this closes
  LeaseHolders(List<LeaseClient> clients, Violations violations, long seed) {
    this.clients = List.copyOf(clients);
    this.violations = violations;
    Random seeds = new Random(seed);
    for (int i = 0; i < HOLDERS_PER_NODE * clients.size(); i++) {
      LeaseClient client = clients.get(i % clients.size());
      Random random = new Random(seeds.nextLong());
      threads.add(Thread.ofVirtual().name("lease-holder").start(() -> work(client, random)));
    }
  }

  /// How often a server has told whether a lease is alive.
  int answers() {
    return answers.get();
  }

  /// How many leases were seen to end.
  int ends() {
    return ends.get();
  }

  private void work(LeaseClient client, Random random) {
    try {
      while (true) {
        try {
          long asked = System.nanoTime();
          hold(client, client.grant(TTL), asked, random.nextInt(MAX_RENEWALS));
        } catch (IOException e) {
          // A lease that was granted all the same ends by itself.
          Thread.sleep(PAUSE);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Returns when the lease has ended.
  private void hold(LeaseClient client, long lease, long granted, int renewals)
      throws InterruptedException {
    long renewed = granted;
    for (int call = 0; ; call++) {
      Thread.sleep(PAUSE);
      boolean renews = call < renewals;
      long asked = System.nanoTime();
      try {
        boolean alive = renews ? client.keepAlive(lease) : client.isAlive(lease);
        answers.incrementAndGet();
        if (!alive) {
          judgeEnd(lease, Duration.ofNanos(System.nanoTime() - renewed));
          return;
        }
        renewed = renews ? asked : renewed;
      } catch (IOException e) {
        // The server is harmed, and has promised nothing.
      }
    }
  }

  private void judgeEnd(long lease, Duration age) {
    ends.incrementAndGet();
    if (age.compareTo(TTL) < 0) {
      violations.add(
          "the lease %x of %s ended %s after its last renewal".formatted(lease, TTL, age));
    }
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    clients.forEach(LeaseClient::close);
  }
}
