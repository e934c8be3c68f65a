package io.binnacle.aggregation;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps a copy of all APIServices. Thread-safe.
final class ApiServiceInformer {
  static final GroupVersionResource RESOURCE =
      new GroupVersionResource("apiregistration.k8s.io", "v1", "apiservices");

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed;

  /// The number of changes of APIServices so far. Guarded by the lock.
  private long changes;

  private volatile State state = new State(/* isComplete= */ false, Map.of(), Map.of());

  /// All APIServices at one moment.
  ///
  /// @param isComplete whether all existing ones are known
  /// @param all all of them, by name
  /// @param remote those whose API another server serves, by the path of the API
  private record State(
      boolean isComplete, Map<String, ObjectValue> all, Map<String, RemoteApiService> remote) {}

  ApiServiceInformer(ServerTime time) {
    this.changed = time.idleCondition(lock);
  }

  /// Returns the observer that updates the copy. It must be registered for APIServices.
  ObjectReader.Observer observer() {
    return new Collector();
  }

  /// Adds a listener that is called after each change.
  void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /// Returns whether the APIServices that existed at the start are known.
  boolean isComplete() {
    return state.isComplete();
  }

  /// Returns all APIServices by name.
  Map<String, ObjectValue> all() {
    return state.all();
  }

  /// Returns the APIServices whose API another server serves, by the path of the API.
  Map<String, RemoteApiService> remote() {
    return state.remote();
  }

  /// Returns one of [#remote] by its name.
  Optional<RemoteApiService> findRemote(String name) {
    return Optional.ofNullable(state.all().get(name)).flatMap(RemoteApiService::of);
  }

  /// Waits until an APIService changes, or until the time has passed.
  ///
  /// @param seen the result of the last call; -1 in the first call, which returns at once
  /// @return the number of changes so far
  long awaitChange(long seen, Duration longest) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long remaining = longest.toNanos();
      while (changes == seen && remaining > 0) {
        remaining = changed.awaitNanos(remaining);
      }
      return changes;
    } finally {
      lock.unlock();
    }
  }

  private void publish(Map<String, ObjectValue> objects) {
    Map<String, RemoteApiService> remote = new HashMap<>();
    objects
        .values()
        .forEach(
            apiService ->
                RemoteApiService.of(apiService).ifPresent(one -> remote.put(one.path(), one)));
    state = new State(/* isComplete= */ true, Map.copyOf(objects), Map.copyOf(remote));
    listeners.forEach(Runnable::run);
    lock.lock();
    try {
      changes++;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Collects the reported APIServices. Called by one thread at a time.
  private final class Collector implements ObjectReader.Observer {
    private final Map<String, ObjectValue> objects = new HashMap<>();

    /// The names that were reported since the last restart, after which all are reported again.
    private final Set<String> reported = new HashSet<>();

    private boolean isReporting = true;

    @Override
    public void changed(ObjectKey key, ObjectValue object) {
      objects.put(key.name(), object);
      if (isReporting) {
        reported.add(key.name());
      } else {
        publish(objects);
      }
    }

    @Override
    public void removed(ObjectKey key) {
      objects.remove(key.name());
      if (!isReporting) {
        publish(objects);
      }
    }

    @Override
    public void restarted() {
      isReporting = true;
      reported.clear();
    }

    @Override
    public void synced() {
      objects.keySet().retainAll(reported);
      isReporting = false;
      publish(objects);
    }
  }
}
