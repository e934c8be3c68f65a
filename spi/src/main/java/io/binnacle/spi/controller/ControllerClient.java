package io.binnacle.spi.controller;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads and writes API objects through the server's ordinary pipeline: authorized, admitted and
/// audited as the client's user. [#get], [#list] and [#follow] read the cache: they are authorized,
/// but not audited. A controller may always read the custom resources of its plugin's CRDs.
/// Thread-safe.
///
/// Names may come from users. A request fails with status 400, and is not sent, if a name,
/// namespace, subresource, group, version or resource is `.` or `..` or contains `/` or `%`, or if
/// the name is empty. A response from an aggregated API may have up to 16 MiB.
///
/// A controller's update, which is retried when another client changed the object:
///
/// ```java
/// ObjectValue pod = client.get(pods, key).orElseThrow();
/// try {
///   client.update(pods, "", pod.withAt(Value.of("yes"), "metadata", "labels", "seen"));
///   return new Result.Done();
/// } catch (ControllerClient.ApiFailure e) {
///   if (e.kind() != ErrorKind.CONFLICT) {
///     throw e;
///   }
///   return new Result.Again(Duration.ofSeconds(1)); // by then the cache has the change
/// }
/// ```
public interface ControllerClient extends ObjectReader {

  ObjectValue create(GroupVersionResource resource, String namespace, ObjectValue object)
      throws ApiFailure;

  /// Replaces an object; `metadata.resourceVersion`, when present, must be the stored one.
  ///
  /// @param subresource e.g. `status`; empty for the object itself
  ObjectValue update(GroupVersionResource resource, String subresource, ObjectValue object)
      throws ApiFailure;

  /// Server-side apply, forced, as the controller's field manager.
  ObjectValue apply(GroupVersionResource resource, String subresource, ObjectValue object)
      throws ApiFailure;

  /// Server-side apply, forced, as another field manager than that of the controller's other
  /// writes.
  ObjectValue apply(
      GroupVersionResource resource, String subresource, ObjectValue object, String fieldManager)
      throws ApiFailure;

  /// Deletes an object.
  ///
  /// @param options a `meta/v1 DeleteOptions` object; may be empty
  void delete(GroupVersionResource resource, ObjectKey key, ObjectValue options) throws ApiFailure;

  /// Creates a subresource of an object, such as the `binding` or the `eviction` of a pod.
  ///
  /// @param key the object whose subresource it is
  ObjectValue create(
      GroupVersionResource resource, ObjectKey key, String subresource, ObjectValue object)
      throws ApiFailure;

  /// Changes an object.
  ///
  /// @param subresource e.g. `status`; empty for the object itself
  ObjectValue patch(GroupVersionResource resource, ObjectKey key, String subresource, Patch patch)
      throws ApiFailure;

  /// Makes a write for each item, and waits once for all of them. The server keeps many of the
  /// writes in flight together, so that the store saves them with one disk write. A single write is
  /// sent at once.
  ///
  /// This is not a transaction. Each write is an ordinary request, with its own authorization,
  /// admission, audit event and resourceVersion, and a failure does not affect the others. The
  /// writes have no order, so two of them should not change the same object.
  ///
  /// ```java
  /// for (WriteResult<ObjectValue> result :
  ///     client.writeAll(changedPods, pod -> client.update(pods, "status", pod))) {
  ///   if (result instanceof WriteResult.Failed(ApiFailure failure)
  ///       && failure.kind() != ErrorKind.CONFLICT) {
  ///     throw failure;
  ///   }
  /// }
  /// ```
  ///
  /// @param write sends one request with this client. If it throws an unchecked exception, the
  ///   remaining items are skipped, and this method throws that exception.
  /// @return the result of each item, in the order of the items
  /// @throws InterruptedException if the controller is stopping; some items may have been written
  default <T, R> List<WriteResult<R>> writeAll(List<T> items, Write<T, R> write)
      throws InterruptedException {
    return items.stream().map(write::attempt).toList();
  }

  /// Reads the newest state of an object by a request to the API, for what is not in the cache: a
  /// subresource such as `scale`, or an object of an aggregated API.
  ///
  /// @param subresource e.g. `scale`; empty for the object itself
  /// @return empty if there is no such object
  Optional<ObjectValue> fetch(GroupVersionResource resource, ObjectKey key, String subresource)
      throws ApiFailure;

  /// Reads the newest objects of a resource by a request to the API, for an aggregated API such as
  /// `metrics.k8s.io`.
  ///
  /// @param resource may have the form `pods/*/METRIC`, for the custom metrics API
  /// @param namespace empty for all namespaces
  /// @param labelSelector as in the parameter `labelSelector`; empty for all objects
  List<ObjectValue> fetchAll(GroupVersionResource resource, String namespace, String labelSelector)
      throws ApiFailure;

  /// Sends a GET request with query parameters, for example for discovery or for one page of a
  /// list. Unlike [#fetch], it fails for status 404, with the server's message.
  ///
  /// @param segments the segments of the path, e.g. `apis`, `apps` and `v1`
  /// @param parameters the query parameters; those with an empty value are omitted
  ObjectValue fetchPath(List<String> segments, Map<String, String> parameters) throws ApiFailure;

  /// Records an Event about an object, as `kubectl describe` shows it. Returns at once; an Event
  /// that cannot be written is lost, and the server logs a missing permission. Repetitions raise
  /// the count of the first Event.
  ///
  /// @param regarding the object, with `apiVersion`, `kind` and `metadata`
  /// @param reason a word in CamelCase, e.g. `FailedCreate`
  /// @param message what happened, for people
  default void recordEvent(ObjectValue regarding, EventType type, String reason, String message) {
    recordEvent(regarding, "", type, reason, message);
  }

  /// Does the same for a part of an object. Events about different parts are not repetitions.
  ///
  /// @param fieldPath the Event's `involvedObject.fieldPath`, e.g. `spec.containers{web}`; empty
  ///   for the whole object
  void recordEvent(
      ObjectValue regarding, String fieldPath, EventType type, String reason, String message);

  /// Records an Event through the `events.k8s.io` API, for which the controller needs permission.
  /// Returns at once; an Event that cannot be written is lost. Repetitions within six minutes of
  /// each other form a `series`.
  void recordEvent(ActionEvent event);

  /// A request that the API server refused.
  final class ApiFailure extends SpiException {
    private final Status status;

    public ApiFailure(ErrorKind kind, Status status) {
      super(kind, status.reason(), status.message());
      this.status = status;
    }

    public Status status() {
      return status;
    }
  }
}
