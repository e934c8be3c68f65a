package io.binnacle.aggregation;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// Keeps a copy of all APIServices. Thread-safe.
final class ApiServiceInformer {
  static final GroupVersionResource RESOURCE =
      new GroupVersionResource("apiregistration.k8s.io", "v1", "apiservices");

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final List<ReconcileQueue> remoteQueues = new CopyOnWriteArrayList<>();

  private volatile State state = new State(/* isComplete= */ false, Map.of(), Map.of());

  /// All APIServices at one moment.
  ///
  /// @param isComplete whether all existing ones are known
  /// @param all all of them, by name
  /// @param remote those whose API another server serves, by the path of the API
  private record State(
      boolean isComplete, Map<String, ObjectValue> all, Map<String, RemoteApiService> remote) {}

  /// Returns the observer that updates the copy. It must be registered for APIServices.
  ObjectReader.Observer observer() {
    return new Collector();
  }

  /// Adds a listener that is called after each change.
  void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /// Adds the key of a remote APIService to a queue whenever it is created, changed or deleted.
  void enqueueRemoteChanges(ReconcileQueue queue) {
    remoteQueues.add(queue);
  }

  /// Adds the keys of all remote APIServices to a queue.
  void enqueueRemote(ReconcileQueue queue) {
    remote().values().forEach(apiService -> queue.add(new ObjectKey("", apiService.name())));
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

  private void publish(Map<String, ObjectValue> objects) {
    Map<String, RemoteApiService> remote = new HashMap<>();
    objects
        .values()
        .forEach(
            apiService ->
                RemoteApiService.of(apiService).ifPresent(one -> remote.put(one.path(), one)));
    Map<String, RemoteApiService> before = remote();
    state =
        new State(/* isComplete= */ true, HashTables.copyOf(objects), HashTables.copyOf(remote));
    listeners.forEach(Runnable::run);
    Stream.concat(before.values().stream(), remote.values().stream())
        .filter(one -> !Objects.equals(before.get(one.path()), remote.get(one.path())))
        .map(one -> new ObjectKey("", one.name()))
        .distinct()
        .forEach(key -> remoteQueues.forEach(queue -> queue.add(key)));
  }

  /// Collects the reported APIServices. Called by one thread at a time.
  private final class Collector implements ObjectReader.Observer {
    private final Map<String, ObjectValue> objects = new HashMap<>();

    /// Whether all APIServices are being reported, during which the last state stays published.
    private boolean isReporting = true;

    @Override
    public void changed(ObjectKey key, ObjectValue object) {
      objects.put(key.name(), object);
      if (!isReporting) {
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
      objects.clear();
    }

    @Override
    public void synced() {
      isReporting = false;
      publish(objects);
    }
  }
}
