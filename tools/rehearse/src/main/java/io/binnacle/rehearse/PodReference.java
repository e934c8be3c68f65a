package io.binnacle.rehearse;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ResourceType;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// An object without which a Pod cannot start.
///
/// @param key the key that a ConfigMap or Secret must have; empty for none
record PodReference(ResourceType<?> type, ObjectKey object, String key) {

  /// Returns the references of a Pod's `spec` that are not optional.
  static List<PodReference> of(String namespace, ObjectValue spec) {
    List<PodReference> all = new ArrayList<>();
    BiConsumer<ResourceType<?>, Optional<ObjectValue>> add =
        (type, source) -> source.ifPresent(found -> all.addAll(of(type, namespace, found)));
    for (ObjectValue volume : spec.objects("volumes")) {
      for (ObjectValue source :
          Stream.concat(Stream.of(volume), volume.objects("projected", "sources").stream())
              .toList()) {
        add.accept(ConfigMap.TYPE, source.object("configMap"));
        add.accept(Secret.TYPE, source.object("secret"));
      }
    }
    for (String list : List.of("initContainers", "containers")) {
      for (ObjectValue container : spec.objects(list)) {
        for (ObjectValue variable : container.objects("env")) {
          add.accept(ConfigMap.TYPE, variable.object("valueFrom", "configMapKeyRef"));
          add.accept(Secret.TYPE, variable.object("valueFrom", "secretKeyRef"));
        }
        for (ObjectValue source : container.objects("envFrom")) {
          add.accept(ConfigMap.TYPE, source.object("configMapRef"));
          add.accept(Secret.TYPE, source.object("secretRef"));
        }
      }
    }
    return all;
  }

  private static List<PodReference> of(ResourceType<?> type, String namespace, ObjectValue source) {
    Optional<String> name = source.text("name").or(() -> source.text("secretName"));
    if (source.flag("optional") || name.isEmpty()) {
      return List.of();
    }
    ObjectKey object = new ObjectKey(namespace, name.get());
    return Stream.concat(Stream.of(source), source.objects("items").stream())
        .map(each -> new PodReference(type, object, each.text("key").orElse("")))
        .toList();
  }

  boolean isResolvedIn(ClusterCopy copy) {
    return copy.get(type.resource(), object)
        .filter(
            found ->
                key.isEmpty()
                    || found.at("data", key).or(() -> found.at("binaryData", key)).isPresent())
        .isPresent();
  }

  @Override
  public String toString() {
    String kind = type.equals(Secret.TYPE) ? "Secret " : "ConfigMap ";
    return (key.isEmpty() ? "" : "key " + key + " of ") + kind + object.name();
  }
}
