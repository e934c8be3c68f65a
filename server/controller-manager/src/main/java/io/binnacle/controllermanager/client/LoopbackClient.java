package io.binnacle.controllermanager.client;

import io.binnacle.apimachinery.client.ApiPath;
import io.binnacle.apimachinery.codec.JsonAsYaml;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.controllermanager.EventRecorder;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ActionEvent;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The server's client for its own API: reads objects from the watch cache and writes them through
/// the request pipeline. Thread-safe.
public final class LoopbackClient implements ControllerClient {
  private static final String JSON = "application/json";
  private static final String APPLY = "application/apply-patch+yaml";
  private static final String METADATA =
      "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";

  /// The server of an aggregated API may support only the whole objects.
  private static final String METADATA_LIST =
      "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

  private static final Map<Patch.Format, String> PATCH_TYPES =
      Map.of(
          Patch.Format.JSON, "application/json-patch+json",
          Patch.Format.MERGE, "application/merge-patch+json",
          Patch.Format.STRATEGIC_MERGE, "application/strategic-merge-patch+json");

  private static final int NOT_FOUND = 404;
  private static final Supplier<EventRecorder> SHARED_EVENTS =
      new Lazy<>(() -> new EventRecorder(ServerTime.system(), RawRequest.SERVER_USER_AGENT));

  private final ObjectReader objects;
  private final String userAgent;
  private final Function<RawRequest, Response> pipeline;
  private final Supplier<EventRecorder> events;
  private final boolean isDryRun;

  public LoopbackClient(ObjectReader objects, Function<RawRequest, Response> pipeline) {
    this(objects, RawRequest.SERVER_USER_AGENT, pipeline);
  }

  /// @param userAgent the name that `managedFields` shows
  /// @param pipeline handles requests as the client's user
  public LoopbackClient(
      ObjectReader objects, String userAgent, Function<RawRequest, Response> pipeline) {
    this(objects, userAgent, pipeline, SHARED_EVENTS, /* isDryRun= */ false);
  }

  private LoopbackClient(
      ObjectReader objects,
      String userAgent,
      Function<RawRequest, Response> pipeline,
      Supplier<EventRecorder> events,
      boolean isDryRun) {
    this.objects = objects;
    this.userAgent = userAgent;
    this.pipeline = pipeline;
    this.events = events;
    this.isDryRun = isDryRun;
  }

  /// Returns this client with a recorder that follows the time of its server, and ends with it.
  public LoopbackClient recordingWith(EventRecorder recorder) {
    return new LoopbackClient(objects, userAgent, pipeline, () -> recorder, isDryRun);
  }

  /// Returns a client whose writes change nothing.
  public LoopbackClient forDryRun() {
    return new LoopbackClient(objects, userAgent, pipeline, events, /* isDryRun= */ true);
  }

  @Override
  public void recordEvent(
      ObjectValue regarding, String fieldPath, EventType type, String reason, String message) {
    if (!isDryRun) {
      events
          .get()
          .record(
              this,
              userAgent,
              new EventRecorder.Occurrence(regarding, fieldPath, type, reason, message));
    }
  }

  @Override
  public void recordEvent(ActionEvent event) {
    if (!isDryRun) {
      events.get().record(this, event);
    }
  }

  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key)
      throws SpiException {
    return objects.get(resource, key);
  }

  @Override
  public List<ObjectValue> list(GroupVersionResource resource, String namespace)
      throws SpiException {
    return objects.list(resource, namespace);
  }

  @Override
  public Following follow(GroupVersionResource resource, Observer observer) throws SpiException {
    return objects.follow(resource, observer);
  }

  @Override
  public Following followBeforeResponse(GroupVersionResource resource, Observer observer)
      throws SpiException {
    return objects.followBeforeResponse(resource, observer);
  }

  @Override
  public ObjectValue create(GroupVersionResource resource, String namespace, ObjectValue object)
      throws ApiFailure {
    return send("POST", ApiPath.ofCollection(resource, namespace), Query.none(), JSON, object);
  }

  @Override
  public ObjectValue update(GroupVersionResource resource, String subresource, ObjectValue object)
      throws ApiFailure {
    return send("PUT", path(resource, subresource, object), Query.none(), JSON, object);
  }

  /// Like [#update], but returns only the metadata, for objects that are costly to encode.
  public ObjectValue updateReturningMetadata(
      GroupVersionResource resource, String subresource, ObjectValue object) throws ApiFailure {
    String path = path(resource, subresource, object);
    return ResponseDecoder.decode(
        exchange("PUT", path, Query.none(), JSON, RequestBody.json(object), METADATA));
  }

  @Override
  public ObjectValue apply(GroupVersionResource resource, String subresource, ObjectValue object)
      throws ApiFailure {
    return apply(resource, subresource, object, userAgent);
  }

  @Override
  public ObjectValue apply(
      GroupVersionResource resource, String subresource, ObjectValue object, String fieldManager)
      throws ApiFailure {
    Query query =
        new Query(Map.of("fieldManager", List.of(fieldManager), "force", List.of("true")));
    RequestBody body = () -> JsonAsYaml.write(object);
    return send("PATCH", path(resource, subresource, object), query, APPLY, body);
  }

  @Override
  public void delete(GroupVersionResource resource, ObjectKey key, ObjectValue options)
      throws ApiFailure {
    delete(ApiPath.ofObject(resource, key, ""), options);
  }

  /// Deletes all objects of a resource in a namespace.
  public void deleteCollection(GroupVersionResource resource, String namespace, ObjectValue options)
      throws ApiFailure {
    delete(ApiPath.ofCollection(resource, namespace), options);
  }

  private void delete(String path, ObjectValue options) throws ApiFailure {
    ObjectValue body =
        options.with("kind", Value.of("DeleteOptions")).with("apiVersion", Value.of("v1"));
    if (isDryRun) {
      // The options in the body replace those in the query.
      body = body.with("dryRun", new ListValue(List.of(Value.of("All"))));
    }
    ResponseDecoder.requireSuccess(
        exchange("DELETE", path, Query.none(), JSON, RequestBody.json(body), JSON));
  }

  @Override
  public ObjectValue create(
      GroupVersionResource resource, ObjectKey key, String subresource, ObjectValue object)
      throws ApiFailure {
    return send("POST", ApiPath.ofObject(resource, key, subresource), Query.none(), JSON, object);
  }

  @Override
  public ObjectValue patch(
      GroupVersionResource resource, ObjectKey key, String subresource, Patch patch)
      throws ApiFailure {
    String type = PATCH_TYPES.getOrDefault(patch.format(), JSON);
    return send(
        "PATCH", ApiPath.ofObject(resource, key, subresource), Query.none(), type, patch.body());
  }

  @Override
  public Optional<ObjectValue> fetch(
      GroupVersionResource resource, ObjectKey key, String subresource) throws ApiFailure {
    try {
      return Optional.of(read(ApiPath.ofObject(resource, key, subresource), Query.none()));
    } catch (ApiFailure e) {
      if (e.status().code() == NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public List<ObjectValue> fetchAll(
      GroupVersionResource resource, String namespace, String labelSelector) throws ApiFailure {
    Query query =
        labelSelector.isEmpty()
            ? Query.none()
            : new Query(Map.of("labelSelector", List.of(labelSelector)));
    return read(ApiPath.ofList(resource, namespace), query).objects("items");
  }

  /// Lists up to `limit` objects. Only their metadata is sure to be present.
  public List<ObjectValue> fetchMetadata(GroupVersionResource resource, String namespace, int limit)
      throws ApiFailure {
    String path = ApiPath.ofCollection(resource, namespace);
    Query query = new Query(Map.of("limit", List.of(Integer.toString(limit))));
    return ResponseDecoder.decode(
            exchange("GET", path, query, JSON, RequestBody.none(), METADATA_LIST))
        .objects("items");
  }

  @Override
  public ObjectValue fetchPath(List<String> segments, Map<String, String> parameters)
      throws ApiFailure {
    Map<String, List<String>> query =
        parameters.entrySet().stream()
            .filter(parameter -> !parameter.getValue().isEmpty())
            .collect(Collectors.toMap(Map.Entry::getKey, entry -> List.of(entry.getValue())));
    return read(ApiPath.of(segments), new Query(query));
  }

  private ObjectValue read(String path, Query query) throws ApiFailure {
    return send("GET", path, query, JSON, RequestBody.none());
  }

  private static String path(GroupVersionResource resource, String subresource, ObjectValue object)
      throws ApiFailure {
    return ApiPath.ofObject(
        resource,
        new ObjectKey(
            object.text("metadata", "namespace").orElse(""),
            object.text("metadata", "name").orElse("")),
        subresource);
  }

  private ObjectValue send(String method, String path, Query query, String contentType, Value body)
      throws ApiFailure {
    return send(method, path, query, contentType, RequestBody.json(body));
  }

  private ObjectValue send(
      String method, String path, Query query, String contentType, RequestBody content)
      throws ApiFailure {
    return ResponseDecoder.decode(exchange(method, path, query, contentType, content, JSON));
  }

  private Response exchange(
      String method,
      String path,
      Query query,
      String contentType,
      RequestBody content,
      String accept) {
    RawRequest request =
        RawRequest.loopback(method, path, query, contentType, content, userAgent, accept);
    return pipeline.apply(isDryRun ? request.withParameter("dryRun", "All") : request);
  }
}
