package io.binnacle.rehearse;

import io.binnacle.kernel.operation.Metadata;
import io.binnacle.manifests.ManifestClient;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.ResourceType;
import io.binnacle.views.core.v1.ServiceAccount;
import io.binnacle.views.node.v1.RuntimeClass;
import io.binnacle.views.scheduling.v1.PriorityClass;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;

/// Creates what the source's Pods and templates refer to among the resources that could not be
/// copied. Without these, every new Pod would seem to fail.
final class Placeholders {
  private final ClusterCopy copy;
  private final Set<String> missing;

  /// By their resource and key.
  private final Map<GroupVersionResource, Map<ObjectKey, ObjectValue>> wanted =
      new LinkedHashMap<>();

  private Placeholders(ClusterCopy copy, Set<String> missing) {
    this.copy = copy;
    this.missing = missing;
  }

  /// @param missing resources, such as `secrets`
  static void create(Source source, Set<String> missing, ClusterCopy copy) throws SpiException {
    Placeholders placeholders = new Placeholders(copy, missing);
    for (ManifestObject object : source.objects()) {
      Snapshot.podSpecOf(object.value())
          .ifPresent(spec -> placeholders.collect(object.namespace(), spec));
    }
    placeholders.store();
  }

  private void collect(String namespace, ObjectValue spec) {
    for (PodReference reference : PodReference.of(namespace, spec)) {
      want(
          reference.type(),
          reference.object(),
          known ->
              reference.key().isEmpty()
                  ? known
                  : known.withAt(Value.of(""), "data", reference.key()));
    }
    spec.text("serviceAccountName")
        .ifPresent(
            name -> want(ServiceAccount.TYPE, new ObjectKey(namespace, name), known -> known));
    // Only a Pod tells the value of its class.
    spec.text("priorityClassName")
        .ifPresent(
            name ->
                want(
                    PriorityClass.TYPE,
                    new ObjectKey("", name),
                    known ->
                        spec.get("priority")
                            .map(value -> known.with("value", value))
                            .orElse(known)));
    spec.text("runtimeClassName")
        .ifPresent(
            name ->
                want(
                    RuntimeClass.TYPE,
                    new ObjectKey("", name),
                    known -> known.with("handler", Value.of("runc"))));
  }

  private void want(ResourceType<?> type, ObjectKey key, UnaryOperator<ObjectValue> fill) {
    if (missing.contains(type.resource().qualifiedResource()) && !key.name().isEmpty()) {
      Map<ObjectKey, ObjectValue> objects =
          wanted.computeIfAbsent(type.resource(), _ -> new TreeMap<>());
      objects.put(key, fill.apply(objects.getOrDefault(key, ObjectValue.empty())));
    }
  }

  private void store() throws SpiException {
    ManifestClient client = new ManifestClient(copy.target().objects(), copy.target().pipeline());
    for (var resource : wanted.entrySet()) {
      for (var object : resource.getValue().entrySet()) {
        ObjectKey key = object.getKey();
        ObjectValue metadata =
            ObjectValue.builder().put("name", key.name()).put("namespace", key.namespace()).build();
        try {
          client.restore(
              resource.getKey(),
              Metadata.withUid(
                  object.getValue().with("metadata", metadata),
                  UUID.randomUUID(),
                  Instant.EPOCH.toString()));
        } catch (ApiFailure e) {
          // If the source cannot have such an object, its Pods fail there too.
          if (!Set.of("AlreadyExists", "Invalid", "BadRequest").contains(e.status().reason())) {
            throw e;
          }
        }
      }
    }
  }
}
