package io.binnacle.controllermanager;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ActionEvent;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Write;
import io.binnacle.spi.controller.WriteResult;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.threads.ParallelLoop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;

/// The client that one controller uses. Adds the controller's writes to its [WriteExpectations] and
/// its Events to the [EventRecorder]. Thread-safe.
final class RecordingClient implements ControllerClient {
  private static final int NOT_FOUND = 404;

  /// Enough to keep the CPUs busy while the store waits for the disk. More would only make other
  /// clients' requests wait behind these.
  static final int WRITES_IN_FLIGHT = 128;

  private final ControllerClient requests;
  private final WriteExpectations expectations;
  private final SharedInformerFactory informers;
  private final EventRecorder events;
  private final String component;
  private volatile boolean writesEnded;

  /// @param requests sends the requests as the user of the controller
  /// @param component the name of the component in its Events
  RecordingClient(
      ControllerClient requests,
      WriteExpectations expectations,
      SharedInformerFactory informers,
      EventRecorder events,
      String component) {
    this.requests = requests;
    this.expectations = expectations;
    this.informers = informers;
    this.events = events;
    this.component = component;
  }

  /// Refuses all writes from now on: another server may run the controller already, while a worker
  /// is still running here.
  void endWrites() {
    writesEnded = true;
  }

  private void checkWritesAllowed() throws ApiFailure {
    if (writesEnded) {
      throw new ApiFailure(
          ErrorKind.UNAVAILABLE,
          Status.failure(
              503, "ServiceUnavailable", "the controller no longer runs on this server"));
    }
  }

  private ObjectValue expectChange(
      GroupVersionResource resource, ObjectKey key, ObjectValue object) {
    expectations.addChange(resource, key, object);
    return object;
  }

  private static ObjectKey keyOf(ObjectValue object) {
    return new ObjectKey(
        object.text("metadata", "namespace").orElse(""),
        object.text("metadata", "name").orElse(""));
  }

  @Override
  public ObjectValue create(GroupVersionResource resource, String namespace, ObjectValue object)
      throws ApiFailure {
    checkWritesAllowed();
    ObjectValue created = requests.create(resource, namespace, object);
    expectations.addCreation(resource, created);
    return created;
  }

  @Override
  public ObjectValue create(
      GroupVersionResource resource, ObjectKey key, String subresource, ObjectValue object)
      throws ApiFailure {
    checkWritesAllowed();
    // The response contains the subresource, such as a binding, and not the object that it changes.
    return requests.create(resource, key, subresource, object);
  }

  @Override
  public ObjectValue update(GroupVersionResource resource, String subresource, ObjectValue object)
      throws ApiFailure {
    checkWritesAllowed();
    return expectChange(resource, keyOf(object), requests.update(resource, subresource, object));
  }

  @Override
  public ObjectValue patch(
      GroupVersionResource resource, ObjectKey key, String subresource, Patch patch)
      throws ApiFailure {
    checkWritesAllowed();
    return expectChange(resource, key, requests.patch(resource, key, subresource, patch));
  }

  @Override
  public ObjectValue apply(GroupVersionResource resource, String subresource, ObjectValue object)
      throws ApiFailure {
    checkWritesAllowed();
    // Apply creates an object that does not exist.
    ObjectValue applied = requests.apply(resource, subresource, object);
    expectations.addCreation(resource, applied);
    return applied;
  }

  @Override
  public ObjectValue apply(
      GroupVersionResource resource, String subresource, ObjectValue object, String fieldManager)
      throws ApiFailure {
    checkWritesAllowed();
    ObjectValue applied = requests.apply(resource, subresource, object, fieldManager);
    expectations.addCreation(resource, applied);
    return applied;
  }

  @Override
  public void delete(GroupVersionResource resource, ObjectKey key, ObjectValue options)
      throws ApiFailure {
    checkWritesAllowed();
    Optional<String> uid =
        informers
            .find(resource)
            .flatMap(informer -> informer.get(key))
            .flatMap(object -> object.text("metadata", "uid"));
    try {
      requests.delete(resource, key, options);
    } catch (ApiFailure e) {
      if (e.status().code() == NOT_FOUND) {
        uid.ifPresent(deleted -> expectations.addDeletion(resource, key, deleted));
      }
      throw e;
    }
    uid.ifPresent(deleted -> expectations.addDeletion(resource, key, deleted));
  }

  /// The writes need no [io.binnacle.kernel.time.ServerTime#asWork]: the caller counts as busy
  /// until they have ended.
  @Override
  public <T, R> List<WriteResult<R>> writeAll(List<T> items, Write<T, R> write)
      throws InterruptedException {
    List<T> indexed = List.copyOf(items);
    AtomicReferenceArray<WriteResult<R>> results = new AtomicReferenceArray<>(indexed.size());
    ParallelLoop.run(
        "controller-write",
        indexed.size(),
        WRITES_IN_FLIGHT,
        index -> results.set(index, write.attempt(indexed.get(index))));
    return IntStream.range(0, indexed.size()).mapToObj(results::get).toList();
  }

  @Override
  public Optional<ObjectValue> fetch(
      GroupVersionResource resource, ObjectKey key, String subresource) throws ApiFailure {
    return requests.fetch(resource, key, subresource);
  }

  @Override
  public List<ObjectValue> fetchAll(
      GroupVersionResource resource, String namespace, String labelSelector) throws ApiFailure {
    return requests.fetchAll(resource, namespace, labelSelector);
  }

  @Override
  public ObjectValue fetchPath(List<String> segments, Map<String, String> parameters)
      throws ApiFailure {
    return requests.fetchPath(segments, parameters);
  }

  @Override
  public void recordEvent(
      ObjectValue regarding, String fieldPath, EventType type, String reason, String message) {
    events.record(
        requests,
        component,
        new EventRecorder.Occurrence(regarding, fieldPath, type, reason, message));
  }

  @Override
  public void recordEvent(ActionEvent event) {
    events.record(requests, event);
  }

  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key)
      throws SpiException {
    return requests.get(resource, key);
  }

  @Override
  public List<ObjectValue> list(GroupVersionResource resource, String namespace)
      throws SpiException {
    return requests.list(resource, namespace);
  }

  @Override
  public Following follow(GroupVersionResource resource, Observer observer) throws SpiException {
    return requests.follow(resource, observer);
  }

  @Override
  public Following followBeforeResponse(GroupVersionResource resource, Observer observer)
      throws SpiException {
    return requests.followBeforeResponse(resource, observer);
  }
}
