package io.binnacle.controllers.common.manifest;

import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.meta.v1.DeleteOptions;
import io.binnacle.views.meta.v1.Preconditions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An object that a controller maintains by server-side apply.
///
/// The controller changes or deletes only an object with the annotation `binnacle.io/managed:
/// "true"`, which it sets at creation. That protects objects from other sources, and lets an
/// administrator take an object over or hand one to the controller.
///
/// @param object the desired state, with `apiVersion`, `kind` and `metadata.name`
public record Manifest(ObjectValue object) {
  private static final Logger LOG = LoggerFactory.getLogger(Manifest.class);
  private static final String MANAGED = "binnacle.io/managed";

  /// Returns a manifest for each object of a resource. See [Manifests#load].
  public static List<Manifest> load(Class<?> owner, String file, Map<String, String> variables) {
    return Manifests.load(owner, file, variables).stream().map(Manifest::new).toList();
  }

  /// Returns triggers that reconcile the key of a manifest when its object changes, other than in
  /// its status.
  public static List<Trigger> triggers(List<Manifest> manifests) {
    return manifests.stream()
        .collect(
            Collectors.groupingBy(
                Manifest::resource, Collectors.mapping(Manifest::key, Collectors.toSet())))
        .entrySet()
        .stream()
        .map(entry -> trigger(entry.getKey(), entry.getValue()))
        .toList();
  }

  private static Trigger trigger(GroupVersionResource resource, Set<ObjectKey> keys) {
    return new Trigger(
        resource,
        (before, after) ->
            after
                .or(() -> before)
                .map(object -> AnyObject.of(object).key())
                .filter(keys::contains)
                .filter(_ -> !before.map(Manifest::content).equals(after.map(Manifest::content)))
                .stream()
                .toList());
  }

  private static ObjectValue content(ObjectValue object) {
    return object
        .without("status")
        .withoutAt("metadata", "resourceVersion")
        .withoutAt("metadata", "managedFields");
  }

  public ObjectKey key() {
    return AnyObject.of(object).key();
  }

  public boolean exists(ControllerClient client) throws ApiFailure {
    return client.fetch(resource(), key(), "").isPresent();
  }

  /// Creates the object, or restores the fields that the manifest sets. Other fields stay, and so
  /// does `spec.replicas`, which administrators and autoscalers change.
  public void apply(ControllerClient client) throws ApiFailure {
    ObjectValue desired = AnyObject.of(object).withAnnotation(MANAGED, "true").json();
    Optional<ObjectValue> existing = client.fetch(resource(), key(), "");
    if (existing.isPresent()) {
      if (!isManaged(existing.get())) {
        LOG.atInfo()
            .addKeyValue("kind", kind())
            .addKeyValue("object", key())
            .log(
                "not updating an unmanaged object; to let Binnacle manage it, annotate it with "
                    + MANAGED
                    + "=true");
        return;
      }
      desired = copy(existing.get(), desired, "spec", "replicas");
      // Makes the request fail if the object has been scaled or taken over since it was read.
      desired = copy(existing.get(), desired, "metadata", "resourceVersion");
    }
    client.apply(resource(), "", desired);
  }

  /// Deletes the object if the controller manages it.
  public void delete(ControllerClient client) throws ApiFailure {
    Optional<ObjectValue> existing =
        client
            .fetch(resource(), key(), "")
            .filter(found -> isManaged(found) && !AnyObject.of(found).isBeingDeleted());
    if (existing.isPresent()) {
      Preconditions sameObject = new Preconditions().withUid(AnyObject.of(existing.get()).uid());
      client.delete(resource(), key(), new DeleteOptions().withPreconditions(sameObject).json());
      LOG.atInfo()
          .addKeyValue("kind", kind())
          .addKeyValue("object", key())
          .log("deleted an object that the configuration no longer includes");
    }
  }

  public static boolean isManaged(ObjectValue existing) {
    return AnyObject.of(existing).annotation(MANAGED).equals(Optional.of("true"));
  }

  private static ObjectValue copy(ObjectValue from, ObjectValue to, String... path) {
    return from.at(path).map(value -> to.withAt(value, path)).orElse(to);
  }

  private String kind() {
    return object.text("kind").orElseThrow();
  }

  /// Supports only kinds with a regular plural.
  private GroupVersionResource resource() {
    GroupVersionKind type = GroupVersionKind.of(object.text("apiVersion").orElseThrow(), kind());
    return new GroupVersionResource(
        type.group(), type.version(), kind().toLowerCase(Locale.ROOT) + "s");
  }
}
