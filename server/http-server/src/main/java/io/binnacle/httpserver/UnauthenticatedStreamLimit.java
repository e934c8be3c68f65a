package io.binnacle.httpserver;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Executor;

/// Lets only a few requests of an HTTP/2 connection run at a time until one has authenticated.
/// Otherwise a few kilobytes from anybody would start a thousand threads, which flow control sees
/// only after authentication. Thread-safe.
final class UnauthenticatedStreamLimit {
  private static final int MAX_RUNNING = 4;

  private final Executor threads;
  private volatile boolean isOpen;

  // By stream ID. Guarded by this.
  private final Set<Integer> running = new HashSet<>();
  private final SequencedMap<Integer, Runnable> waiting = new LinkedHashMap<>();

  /// @param threads starts the requests that have waited
  UnauthenticatedStreamLimit(Executor threads) {
    this.threads = threads;
  }

  /// Starts the request of a stream now or later.
  void enter(int stream, Runnable start) {
    if (isOpen || !enqueue(stream, start)) {
      start.run();
    }
  }

  private synchronized boolean enqueue(int stream, Runnable start) {
    if (hasRoom()) {
      running.add(stream);
      return false;
    }
    waiting.put(stream, start);
    return true;
  }

  /// Notes that a stream has responded or ended. May be called again.
  void leave(int stream) {
    if (isOpen) {
      return;
    }
    synchronized (this) {
      waiting.remove(stream);
      running.remove(stream);
      startWaiting();
    }
  }

  /// Drops a request that is still waiting, and returns whether it was.
  synchronized boolean cancel(int stream) {
    return waiting.remove(stream) != null;
  }

  /// Removes the limit.
  synchronized void open() {
    isOpen = true;
    startWaiting();
    running.clear();
  }

  private boolean hasRoom() {
    return isOpen || running.size() < MAX_RUNNING;
  }

  private void startWaiting() {
    while (hasRoom() && !waiting.isEmpty()) {
      Map.Entry<Integer, Runnable> next = waiting.pollFirstEntry();
      running.add(next.getKey());
      threads.execute(next.getValue());
    }
  }
}
