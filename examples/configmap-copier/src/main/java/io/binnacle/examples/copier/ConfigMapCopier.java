package io.binnacle.examples.copier;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Finalizers;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Keeps a copy of each labelled ConfigMap of one namespace in all others. The keys that it
/// reconciles are those of the copies. Thread-safe.
final class ConfigMapCopier implements Controller {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final GroupVersionResource NAMESPACES = GroupVersionResource.core("namespaces");
  private static final String LABEL = "copy";
  private static final String COPIED_FROM = "examples.binnacle.io/copied-from";

  private static final List<String> CONTENT = List.of("data", "binaryData");

  private final String source;
  private final Informer configMaps;
  private final Informer namespaces;

  ConfigMapCopier(String source, PluginContext context) {
    this.source = source;
    this.configMaps = context.informer(CONFIG_MAPS);
    this.namespaces = context.informer(NAMESPACES);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        new Trigger(CONFIG_MAPS, this::copiesOf), new Trigger(NAMESPACES, this::copiesIn));
  }

  private List<ObjectKey> copiesOf(ObjectValue configMap) {
    String name = configMap.text("metadata", "name").orElse("");
    String namespace = configMap.text("metadata", "namespace").orElse("");
    return namespace.equals(source)
        ? namespaces.list("").stream()
            .map(other -> new ObjectKey(other.text("metadata", "name").orElse(""), name))
            .toList()
        : List.of(new ObjectKey(namespace, name));
  }

  private List<ObjectKey> copiesIn(ObjectValue namespace) {
    String name = namespace.text("metadata", "name").orElse("");
    return configMaps.list(source).stream()
        .map(original -> new ObjectKey(name, original.text("metadata", "name").orElse("")))
        .toList();
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    if (key.namespace().equals(source) || !isActive(key.namespace())) {
      return new Result.Done();
    }
    Optional<ObjectValue> original =
        configMaps
            .get(new ObjectKey(source, key.name()))
            .filter(map -> map.text("metadata", "labels", LABEL).equals(Optional.of("true")));
    Optional<ObjectValue> copy = configMaps.get(key);
    if (copy.isPresent() && copy.get().text("metadata", "annotations", COPIED_FROM).isEmpty()) {
      return new Result.Done(); // Somebody else's ConfigMap of that name is left alone.
    }
    if (original.isEmpty()) {
      if (copy.isPresent()) {
        client.delete(CONFIG_MAPS, key, ObjectValue.empty());
      }
      return new Result.Done();
    }
    ObjectValue wanted = withContentOf(original.get(), copy.orElseGet(() -> emptyCopy(key)));
    if (copy.isEmpty()) {
      client.create(CONFIG_MAPS, key.namespace(), wanted);
      client.recordEvent(
          original.get().with("kind", Value.of("ConfigMap")),
          EventType.NORMAL,
          "Copied",
          "Copied to namespace " + key.namespace());
    } else if (!copy.get().equals(wanted)) {
      client.update(CONFIG_MAPS, "", wanted);
    }
    return new Result.Done();
  }

  private boolean isActive(String namespace) {
    return namespaces
        .get(new ObjectKey("", namespace))
        .filter(found -> !Finalizers.isBeingDeleted(found))
        .isPresent();
  }

  private ObjectValue emptyCopy(ObjectKey key) {
    return ObjectValue.empty()
        .withAt(Value.of(key.name()), "metadata", "name")
        .withAt(Value.of(source), "metadata", "annotations", COPIED_FROM);
  }

  private static ObjectValue withContentOf(ObjectValue original, ObjectValue copy) {
    ObjectValue result = copy;
    for (String field : CONTENT) {
      Optional<Value> content = original.get(field);
      result = content.isPresent() ? result.with(field, content.get()) : result.without(field);
    }
    return result;
  }
}
