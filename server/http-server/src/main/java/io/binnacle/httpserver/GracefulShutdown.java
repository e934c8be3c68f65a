package io.binnacle.httpserver;

import io.binnacle.spi.storage.Deadline;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Lets running requests finish when the server stops: refuses new ones, ends long-running ones,
/// such as watches, and waits for the others. Thread-safe.
final class GracefulShutdown {
  /// For reads, which clients can repeat, and for watches that were told to end.
  static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /// Each watch that ends makes another server start one, and often list too.
  private static final int MIN_WATCHES_PER_SECOND = 200;

  private final DrainSettings settings;
  private final Set<LongRunningRequest> longRunning = ConcurrentHashMap.newKeySet();

  /// Opens when no request is running, and no new one can start.
  private final CountDownLatch idle = new CountDownLatch(1);

  /// The same for writes.
  private final CountDownLatch noWrites = new CountDownLatch(1);

  private int running;
  private int runningWrites;
  private boolean refusing;
  private volatile boolean draining;
  private volatile boolean isAnnounced;

  GracefulShutdown(DrainSettings settings) {
    this.settings = settings;
  }

  /// Whether a request may change something, and ends by itself.
  static boolean isWrite(HttpServletRequest request) {
    return !request.getMethod().equals("GET")
        && !request.getMethod().equals("HEAD")
        && request.getHeader("Upgrade") == null;
  }

  /// From now on, every client is told to connect again, which takes it to another server.
  void announce() {
    isAnnounced = true;
  }

  /// Whether the connection of a request should end after the response.
  boolean sendsClientAway(boolean isHttp2) {
    return isAnnounced
        || (isHttp2
            && settings.goawayChance() > 0
            && ThreadLocalRandom.current().nextDouble() < settings.goawayChance());
  }

  /// A watch, a proxied response or an upgraded connection. Closed when it has ended by itself.
  final class LongRunningRequest implements AutoCloseable {
    private final Runnable end;

    private LongRunningRequest(Runnable end) {
      this.end = end;
    }

    @Override
    public void close() {
      longRunning.remove(this);
    }
  }

  /// Counts a request, unless it must be refused since the server is stopping.
  ///
  /// @return whether the request may run; then [#requestEnded] must follow
  synchronized boolean tryStartRequest(boolean isWrite) {
    if (!refusing) {
      running++;
      runningWrites += isWrite ? 1 : 0;
    }
    return !refusing;
  }

  synchronized void requestEnded(boolean isWrite) {
    running--;
    runningWrites -= isWrite ? 1 : 0;
    openLatches();
  }

  private void openLatches() {
    if (refusing && runningWrites == 0) {
      noWrites.countDown();
    }
    if (refusing && running == 0) {
      idle.countDown();
    }
  }

  /// Refuses all requests that come from now on.
  ///
  /// @return whether a request is still running
  synchronized boolean refuseRequests() {
    refusing = true;
    openLatches();
    return running > 0;
  }

  /// As [#register], unless the request is a write, which may finish.
  LongRunningRequest registerUnlessWrite(HttpServletRequest request, Runnable end) {
    return isWrite(request) ? new LongRunningRequest(end) : register(end);
  }

  /// Registers a long-running request, which must be ended for the server to stop.
  ///
  /// @param end ends the request; called when the server stops, or at once if it is already
  ///   stopping
  LongRunningRequest register(Runnable end) {
    LongRunningRequest registered = new LongRunningRequest(end);
    longRunning.add(registered);
    if (draining) {
      end.run();
    }
    return registered;
  }

  /// Ends the long-running requests and waits for the others. Must follow [#refuseRequests].
  void drain() {
    draining = true;
    Deadline forWrites = Deadline.after(settings.writeTimeout());
    endLongRunning();
    Deadline forReads = Deadline.after(READ_TIMEOUT);
    try {
      noWrites.await(forWrites.remaining().toNanos(), TimeUnit.NANOSECONDS);
      idle.await(forReads.remaining().toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void endLongRunning() {
    List<LongRunningRequest> all = List.copyOf(longRunning);
    long interval =
        Math.min(
            TimeUnit.SECONDS.toNanos(1) / MIN_WATCHES_PER_SECOND,
            settings.watchGracePeriod().toNanos() / Math.max(1, all.size()));
    long start = System.nanoTime();
    for (int i = 0; i < all.size(); i++) {
      if (longRunning.contains(all.get(i))) {
        LockSupport.parkNanos(start + i * interval - System.nanoTime());
        all.get(i).end.run();
      }
    }
  }
}
