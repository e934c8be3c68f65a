package io.binnacle.views.client;

import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Write;
import io.binnacle.spi.controller.WriteResult;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.View;
import io.binnacle.views.meta.v1.DeleteOptions;
import java.util.List;
import java.util.Optional;

/// A [ControllerClient] that takes and returns views, with the same errors. Writes return the
/// stored object. Thread-safe.
///
/// ```java
/// client.updateStatus(job.withStatus(status -> status.withActive(3)));
/// ```
public final class TypedClient extends TypedReader {
  private static final int NOT_FOUND = 404;

  private final ControllerClient client;

  public TypedClient(ControllerClient client) {
    super(client);
    this.client = client;
  }

  /// Returns the SPI's client, for resources without a view.
  public ControllerClient untyped() {
    return client;
  }

  /// Reads the newest state of an object by a request, instead of from the cache.
  public <T extends ResourceObject<T>> Optional<T> fetch(ResourceType<T> type, ObjectKey key)
      throws ApiFailure {
    return client.fetch(type.resource(), key, "").map(type::view);
  }

  /// Lists the newest objects by a request, instead of from the cache.
  ///
  /// @param namespace empty for all namespaces
  /// @param labelSelector empty for all objects
  public <T extends ResourceObject<T>> List<T> fetchAll(
      ResourceType<T> type, String namespace, String labelSelector) throws ApiFailure {
    return type.views(client.fetchAll(type.resource(), namespace, labelSelector));
  }

  /// Creates an object in the namespace that its metadata specifies.
  public <T extends ResourceObject<T>> T create(T object) throws ApiFailure {
    return create(object.namespace(), object);
  }

  /// Creates an object in a namespace.
  public <T extends ResourceObject<T>> T create(String namespace, T object) throws ApiFailure {
    ResourceType<T> type = object.resourceType();
    return type.view(client.create(type.resource(), namespace, object.json()));
  }

  /// Creates a subresource of an object, such as the `eviction` of a pod.
  ///
  /// @return the response
  public ObjectValue create(ResourceObject<?> object, String subresource, View<?> body)
      throws ApiFailure {
    return client.create(object.resourceType().resource(), object.key(), subresource, body.json());
  }

  /// Replaces an object; `metadata.resourceVersion`, when present, must be the stored one.
  public <T extends ResourceObject<T>> T update(T object) throws ApiFailure {
    return update(object, "");
  }

  /// Replaces the status of an object.
  public <T extends ResourceObject<T>> T updateStatus(T object) throws ApiFailure {
    return update(object, "status");
  }

  /// @param subresource such as `approval`; empty for the object itself
  public <T extends ResourceObject<T>> T update(T object, String subresource) throws ApiFailure {
    ResourceType<T> type = object.resourceType();
    return type.view(client.update(type.resource(), subresource, object.json()));
  }

  /// Server-side apply, forced, as the controller's field manager.
  ///
  /// @param subresource such as `status`; empty for the object itself
  public <T extends ResourceObject<T>> T apply(T object, String subresource) throws ApiFailure {
    ResourceType<T> type = object.resourceType();
    return type.view(client.apply(type.resource(), subresource, object.json()));
  }

  /// Like [#apply(ResourceObject, String)], as another field manager.
  public <T extends ResourceObject<T>> T apply(T object, String subresource, String fieldManager)
      throws ApiFailure {
    ResourceType<T> type = object.resourceType();
    return type.view(client.apply(type.resource(), subresource, object.json(), fieldManager));
  }

  /// Patches the object that has the key of `object`.
  ///
  /// @param subresource such as `status`; empty for the object itself
  public <T extends ResourceObject<T>> T patch(T object, String subresource, Patch patch)
      throws ApiFailure {
    return patch(object.resourceType(), object.key(), subresource, patch);
  }

  /// @param subresource such as `status`; empty for the object itself
  public <T extends ResourceObject<T>> T patch(
      ResourceType<T> type, ObjectKey key, String subresource, Patch patch) throws ApiFailure {
    return type.view(client.patch(type.resource(), key, subresource, patch));
  }

  /// Deletes an object. Fails with a conflict if another object has its name now.
  ///
  /// @return false if the object does not exist
  public boolean delete(ResourceObject<?> object) throws ApiFailure {
    return delete(object, new DeleteOptions());
  }

  /// Like [#delete(ResourceObject)], with further options.
  public boolean delete(ResourceObject<?> object, DeleteOptions options) throws ApiFailure {
    return delete(
        object.resourceType(),
        object.key(),
        options.withPreconditions(preconditions -> preconditions.withUid(object.uid())));
  }

  /// Deletes whichever object has a key.
  ///
  /// @return false if the object does not exist
  public boolean delete(ResourceType<?> type, ObjectKey key, DeleteOptions options)
      throws ApiFailure {
    try {
      client.delete(type.resource(), key, options.json());
      return true;
    } catch (ApiFailure e) {
      if (e.status().code() == NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }

  /// Makes a write for each item, and waits once: see [ControllerClient#writeAll].
  ///
  /// ```java
  /// List<WriteResult<Pod>> results = client.writeAll(pods, client::updateStatus);
  /// ```
  public <T, R> List<WriteResult<R>> writeAll(List<T> items, Write<T, R> write)
      throws InterruptedException {
    return client.writeAll(items, write);
  }

  /// Records an Event about an object. Returns at once; an Event that cannot be written is lost.
  ///
  /// @param reason a word in CamelCase, such as `FailedCreate`
  public void recordEvent(
      ResourceObject<?> regarding, EventType type, String reason, String message) {
    client.recordEvent(regarding.withTypeMeta().json(), type, reason, message);
  }
}
