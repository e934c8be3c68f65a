package io.binnacle.test;

import io.binnacle.embedded.Manifest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// Keeps running control planes, from which those of the tests are forked: one for each set of
/// flags and manifests. They have no ports and no files. Thread-safe.
final class WarmControlPlanes {
  /// The maximum number of control planes to keep. Beyond it, the least recently used are closed.
  private static final int MAX_KEPT = 16;

  private static final WarmControlPlanes INSTANCE = new WarmControlPlanes();

  private final Map<Content, WarmControlPlane> byContent =
      new LinkedHashMap<>(MAX_KEPT, 0.75f, /* accessOrder= */ true);

  private WarmControlPlanes() {}

  private record Content(List<String> flags, List<Manifest> manifests) {}

  /// Starts a control plane that has the objects of these manifests.
  static ControlPlane fork(List<String> flags, List<Manifest> manifests) {
    ControlPlane fork = INSTANCE.fork(new Content(List.copyOf(flags), List.copyOf(manifests)));
    INSTANCE.closeUnused();
    return fork;
  }

  private ControlPlane fork(Content content) {
    while (true) {
      WarmControlPlane warm;
      synchronized (byContent) {
        warm = byContent.computeIfAbsent(content, key -> new WarmControlPlane());
      }
      Optional<ControlPlane> fork = warm.fork(content);
      if (fork.isPresent()) {
        return fork.get();
      }
    }
  }

  /// Closes the control planes beyond the maximum. Waits for those that are being started, so the
  /// caller must not hold the lock of any.
  private void closeUnused() {
    List<WarmControlPlane> unused = new ArrayList<>();
    synchronized (byContent) {
      for (Iterator<WarmControlPlane> entries = byContent.values().iterator();
          byContent.size() > MAX_KEPT; ) {
        unused.add(entries.next());
        entries.remove();
      }
    }
    unused.forEach(WarmControlPlane::close);
  }

  /// A control plane that is started when it is first forked. [#close] waits for running forks.
  private static final class WarmControlPlane {
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private Optional<ControlPlane> started = Optional.empty();
    private boolean closed;

    /// Returns empty after [#close].
    Optional<ControlPlane> fork(Content content) {
      boolean withHistory = !content.manifests().isEmpty();
      Optional<ControlPlane> fork = fork(withHistory);
      if (fork.isPresent()) {
        return fork;
      }
      start(content);
      return fork(withHistory);
    }

    /// Returns empty if the control plane is not started. Several threads may fork it at once.
    private Optional<ControlPlane> fork(boolean withHistory) {
      lock.readLock().lock();
      try {
        return started.map(warm -> withHistory ? warm.forkWithHistory() : warm.fork());
      } finally {
        lock.readLock().unlock();
      }
    }

    private void start(Content content) {
      lock.writeLock().lock();
      try {
        if (started.isPresent() || closed) {
          return;
        }
        if (content.manifests().isEmpty()) {
          started = Optional.of(ControlPlane.startUnguarded(content.flags()));
          return;
        }
        ControlPlane plain = INSTANCE.fork(new Content(content.flags(), List.of()));
        try {
          plain.apply(content.manifests());
          started = Optional.of(plain);
        } finally {
          if (started.isEmpty()) {
            plain.close();
          }
        }
      } finally {
        lock.writeLock().unlock();
      }
    }

    void close() {
      lock.writeLock().lock();
      try {
        closed = true;
        started.ifPresent(ControlPlane::close);
        started = Optional.empty();
      } finally {
        lock.writeLock().unlock();
      }
    }
  }
}
