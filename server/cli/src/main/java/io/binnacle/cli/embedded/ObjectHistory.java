package io.binnacle.cli.embedded;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.embedded.ObjectChange;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// The recorded changes of all objects. The oldest are dropped when their objects take more than
/// [#MAX_BYTES]. Thread-safe.
final class ObjectHistory {
  static final long MAX_BYTES = 16 << 20;

  private final Deque<RecordedChange> changes = new ArrayDeque<>();
  private long bytes;

  /// A change of one object. It refers to the bytes of the store, which are not copied.
  private record RecordedChange(
      long revision, Instant time, ChangeOrigin origin, String verb, Bytes key, Bytes object) {
    int length() {
      return key.length() + object.length();
    }
  }

  /// Adds the changes of a commit.
  ///
  /// @param previous what the store had before, for each change
  synchronized void add(
      long revision,
      Instant time,
      ChangeOrigin origin,
      List<Change> committed,
      List<Optional<Entry>> previous) {
    for (int i = 0; i < committed.size(); i++) {
      Change change = committed.get(i);
      Optional<Bytes> before = previous.get(i).map(Entry::value);
      switch (change) {
        case Change.Put put ->
            add(
                new RecordedChange(
                    revision,
                    time,
                    origin,
                    before.isEmpty() ? "create" : verbOfUpdate(origin.verb()),
                    put.key(),
                    put.value()));
        case Change.Delete deletion ->
            before.ifPresent(
                object ->
                    add(
                        new RecordedChange(
                            revision, time, origin, "delete", deletion.key(), object)));
      }
    }
  }

  /// Returns the verb for a change of an existing object. It may differ from that of the request: a
  /// `delete` that only sets the `deletionTimestamp` counts as an update.
  private static String verbOfUpdate(String verb) {
    return verb.equals("apply") || verb.equals("patch") ? verb : "update";
  }

  private void add(RecordedChange change) {
    changes.add(change);
    bytes += change.length();
    while (bytes > MAX_BYTES) {
      bytes -= changes.remove().length();
    }
  }

  /// Returns the changes of an object, the oldest first.
  ///
  /// @param path the object's path in the API
  List<ObjectChange> of(String path) {
    Bytes key = Bytes.utf8(keyOf(path));
    List<RecordedChange> found;
    synchronized (this) {
      // Concurrent commits may be recorded in the wrong order.
      found =
          changes.stream()
              .filter(change -> change.key().equals(key))
              .sorted(Comparator.comparingLong(RecordedChange::revision))
              .toList();
    }
    return found.stream().map(ObjectHistory::describe).toList();
  }

  private static ObjectChange describe(RecordedChange change) {
    String revision = Long.toString(change.revision());
    ObjectValue object =
        JsonReader.readStored(change.object().unsafeArray())
            .withAt(Value.of(revision), "metadata", "resourceVersion");
    return new ObjectChange(
        revision,
        change.time(),
        change.verb(),
        change.origin().user(),
        change.origin().fieldManager(),
        JsonWriter.text(object));
  }

  /// Returns the key of an object in the store.
  private static String keyOf(String path) {
    List<String> parts = new ArrayList<>(Arrays.asList(path.replaceFirst("^/", "").split("/")));
    boolean isCore = parts.getFirst().equals("api");
    if (parts.size() < (isCore ? 4 : 5) || !(isCore || parts.getFirst().equals("apis"))) {
      throw new IllegalArgumentException(
          path
              + ": is not the path of an object, such as"
              + " /api/v1/namespaces/default/configmaps/settings");
    }
    String group = isCore ? "" : parts.get(1);
    String version = parts.get(isCore ? 1 : 2);
    List<String> rest = parts.subList(isCore ? 2 : 3, parts.size());
    boolean isInNamespace = rest.getFirst().equals("namespaces") && rest.size() >= 4;
    String namespace = isInNamespace ? rest.get(1) + "/" : "";
    String resource = rest.get(isInNamespace ? 2 : 0);
    String directory =
        BuiltInApis.catalog()
            .find(new GroupVersionResource(group, version, resource))
            .map(definition -> definition.storagePath())
            .orElse(group + "/" + resource);
    return StorageKeys.ROOT + directory + "/" + namespace + rest.get(isInNamespace ? 3 : 1);
  }
}
