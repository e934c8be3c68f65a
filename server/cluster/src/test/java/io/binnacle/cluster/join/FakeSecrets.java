package io.binnacle.cluster.join;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ActionEvent;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Secrets in memory, written as by several servers: an update takes the version that was read.
/// Thread-safe.
final class FakeSecrets implements ControllerClient {
  String type = "bootstrap.kubernetes.io/token";
  volatile boolean ready = true;

  private final Map<ObjectKey, ObjectValue> secrets = new ConcurrentHashMap<>();

  void put(String id, Map<String, String> content) {
    ObjectValue.Builder data = ObjectValue.builder();
    content.forEach(
        (key, text) ->
            data.put(
                key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
    secrets.put(
        new ObjectKey("kube-system", "bootstrap-token-" + id),
        ObjectValue.builder()
            .put(
                "metadata",
                ObjectValue.builder()
                    .put("name", "bootstrap-token-" + id)
                    .put("namespace", "kube-system")
                    .put("resourceVersion", "7")
                    .build())
            .put("type", type)
            .put("data", data.build())
            .build());
  }

  @Override
  public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key)
      throws SpiException {
    if (!ready) {
      throw new SpiException(ErrorKind.UNAVAILABLE, "NOT_READY", "not yet");
    }
    return resource.resource().equals("secrets")
        ? Optional.ofNullable(secrets.get(key))
        : Optional.empty();
  }

  @Override
  public List<ObjectValue> list(GroupVersionResource resource, String namespace) {
    return List.copyOf(secrets.values());
  }

  /// What somebody reads who may read Secrets.
  String readable() {
    StringBuilder all = new StringBuilder();
    for (ObjectValue secret : secrets.values()) {
      all.append(secret).append('\n');
      ObjectValue data = secret.object("data").orElse(ObjectValue.empty());
      for (String name : data.names()) {
        String value = data.text(name).orElse("");
        all.append(new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8))
            .append('\n');
      }
    }
    return all.toString();
  }

  @Override
  public ObjectValue update(GroupVersionResource resource, String subresource, ObjectValue object)
      throws ApiFailure {
    ObjectKey key =
        new ObjectKey(
            object.text("metadata", "namespace").orElse(""),
            object.text("metadata", "name").orElse(""));
    long version = Long.parseLong(object.text("metadata", "resourceVersion").orElse("0"));
    ObjectValue written =
        object.withAt(Value.of(Long.toString(version + 1)), "metadata", "resourceVersion");
    ObjectValue stored = secrets.get(key);
    boolean same =
        stored != null
            && stored
                .text("metadata", "resourceVersion")
                .equals(Optional.of(Long.toString(version)));
    if (!same || !secrets.replace(key, stored, written)) {
      throw new ApiFailure(
          ErrorKind.CONFLICT, Status.failure(409, "Conflict", "the object has been modified"));
    }
    return written;
  }

  @Override
  public ObjectValue create(GroupVersionResource resource, String namespace, ObjectValue object) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectValue apply(GroupVersionResource resource, String subresource, ObjectValue object) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void delete(GroupVersionResource resource, ObjectKey key, ObjectValue options) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Following follow(GroupVersionResource resource, Observer observer) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Following followBeforeResponse(GroupVersionResource resource, Observer observer)
      throws SpiException {
    return follow(resource, observer);
  }

  @Override
  public ObjectValue apply(
      GroupVersionResource resource, String subresource, ObjectValue object, String fieldManager) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public ObjectValue create(
      GroupVersionResource resource, ObjectKey key, String subresource, ObjectValue object) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public ObjectValue patch(
      GroupVersionResource resource, ObjectKey key, String subresource, Patch patch) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public Optional<ObjectValue> fetch(
      GroupVersionResource resource, ObjectKey key, String subresource) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public List<ObjectValue> fetchAll(
      GroupVersionResource resource, String namespace, String labelSelector) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public ObjectValue fetchPath(List<String> segments, Map<String, String> parameters) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public void recordEvent(
      ObjectValue regarding, String fieldPath, EventType type, String reason, String message) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public void recordEvent(ActionEvent event) {
    throw new UnsupportedOperationException("not needed by the test");
  }
}
