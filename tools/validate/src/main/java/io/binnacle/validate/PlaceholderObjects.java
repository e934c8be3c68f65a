package io.binnacle.validate;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.manifests.ObjectId;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Creates the objects that admission requires and the manifests lack, since the user's cluster may
/// have them. Confined to one thread.
final class PlaceholderObjects {
  static final String MARK = "binnacle.io/placeholder";

  private final ManifestClient client;
  private final Supplier<ResourceCatalog> catalog;
  private final ProblemCollector report;
  private final Set<ObjectId> seen = new HashSet<>();
  private final Set<ObjectId> placeholders = new HashSet<>();

  PlaceholderObjects(
      ManifestClient client, Supplier<ResourceCatalog> catalog, ProblemCollector report) {
    this.client = client;
    this.catalog = catalog;
    this.report = report;
  }

  /// Returns the object without the fields that would have to match those of a placeholder.
  ObjectValue createFor(Subject subject, ManifestObject object) throws ApiFailure {
    String namespace = Metadata.text(object.value(), "namespace");
    if (create("v1", "Namespace", new ObjectKey("", namespace), ObjectValue.empty())) {
      assume(
          subject,
          "metadata.namespace",
          "Namespace " + FieldError.quote(namespace) + " exists and has no labels");
    }
    if (!object.is("Pod")) {
      return object.value();
    }
    ObjectValue spec = object.value().object("spec").orElse(ObjectValue.empty());
    String account =
        Stream.of("serviceAccountName", "serviceAccount")
            .flatMap(field -> spec.text(field).stream())
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse("default");
    if (create("v1", "ServiceAccount", new ObjectKey(namespace, account), ObjectValue.empty())
        && !account.equals("default")) {
      assume(
          subject,
          "spec.serviceAccountName",
          "ServiceAccount " + FieldError.quote(account) + " exists");
    }
    String priority = spec.text("priorityClassName").orElse("");
    if (create(
        "scheduling.k8s.io/v1",
        "PriorityClass",
        new ObjectKey("", priority),
        ObjectValue.of("value", Value.of(0)))) {
      assume(
          subject,
          "spec.priorityClassName",
          "PriorityClass " + FieldError.quote(priority) + " exists");
    }
    String runtime = spec.text("runtimeClassName").orElse("");
    if (create(
        "node.k8s.io/v1",
        "RuntimeClass",
        new ObjectKey("", runtime),
        ObjectValue.of("handler", Value.of("runc")))) {
      assume(
          subject,
          "spec.runtimeClassName",
          "RuntimeClass " + FieldError.quote(runtime) + " exists");
    }
    ObjectValue pod = object.value();
    if (placeholders.contains(new ObjectId("PriorityClass", new ObjectKey("", priority)))) {
      pod = pod.withoutAt("spec", "priority").withoutAt("spec", "preemptionPolicy");
    }
    return placeholders.contains(new ObjectId("RuntimeClass", new ObjectKey("", runtime)))
        ? pod.withoutAt("spec", "overhead")
        : pod;
  }

  static boolean isPlaceholder(ObjectValue stored) {
    return stored.at("metadata", "annotations", MARK).isPresent();
  }

  private void assume(Subject subject, String field, String assumption) {
    report.add(subject.problem(Severity.UNCHECKED, field, "assuming that " + assumption));
  }

  /// Returns whether this is the first reference to an object that only a placeholder stands for.
  private boolean create(String apiVersion, String kind, ObjectKey key, ObjectValue fields)
      throws ApiFailure {
    if (key.name().isEmpty() || !seen.add(new ObjectId(kind, key))) {
      return false;
    }
    Optional<GroupVersionResource> resource =
        catalog
            .get()
            .ofKind(GroupVersionKind.of(apiVersion, kind))
            .map(ResourceDefinition::address);
    if (resource.isEmpty()) {
      return false;
    }
    Optional<ObjectValue> existing = client.requests().fetch(resource.get(), key, "");
    if (existing.isPresent()) {
      return isPlaceholder(existing.get()) && placeholders.add(new ObjectId(kind, key));
    }
    ObjectValue metadata =
        ObjectValue.builder()
            .put("name", key.name())
            .put("namespace", key.namespace())
            .put("annotations", ObjectValue.of(MARK, Value.of("true")))
            .build();
    ObjectValue placeholder =
        fields
            .with("apiVersion", Value.of(apiVersion))
            .with("kind", Value.of(kind))
            .with("metadata", metadata);
    // Restored objects skip admission, so no policy of the manifests can reject this one.
    client.restore(
        resource.get(),
        Metadata.withUid(placeholder, new UUID(0, seen.size()), Instant.EPOCH.toString()));
    return placeholders.add(new ObjectId(kind, key));
  }
}
