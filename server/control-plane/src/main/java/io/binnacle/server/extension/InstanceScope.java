package io.binnacle.server.extension;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/// The meters and file watches of one instance of an extension. They would otherwise keep a closed
/// controller and its informers in memory, and report its values. Thread-safe.
public final class InstanceScope implements AutoCloseable {
  private final Deque<Runnable> endings = new ConcurrentLinkedDeque<>();

  void onClose(Runnable ending) {
    endings.add(ending);
  }

  /// May be called more than once.
  @Override
  public void close() {
    for (Runnable ending = endings.poll(); ending != null; ending = endings.poll()) {
      ending.run();
    }
  }
}
