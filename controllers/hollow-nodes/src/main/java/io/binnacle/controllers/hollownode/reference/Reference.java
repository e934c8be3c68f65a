package io.binnacle.controllers.hollownode.reference;

import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.View;
import io.binnacle.views.core.v1.ConfigMapKeySelector;
import io.binnacle.views.core.v1.ConfigMapProjection;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.SecretVolumeSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Identifies a ConfigMap or Secret that a pod uses.
public record Reference(Kind kind, ObjectKey key) {

  /// The kinds of objects, with the kubelet's words for them.
  public enum Kind {
    CONFIG_MAP("configmap", "ConfigMap"),
    SECRET("secret", "Secret");

    private final String resource;
    private final String title;

    Kind(String resource, String title) {

      this.resource = resource;
      this.title = title;
    }
  }

  /// Looks up ConfigMaps and Secrets.
  @FunctionalInterface
  public interface Lookup {
    Optional<ObjectValue> find(Reference reference);

    /// Returns a token of the pod's ServiceAccount. A simulated container cannot call the API, so
    /// no real token is issued for it.
    default String token(String audience) {
      return "simulated-token";
    }
  }

  /// A place in a pod that uses an object.
  ///
  /// @param selector the object's name with `optional`, and `key` or `items`
  record Use(Reference reference, ConfigMapProjection selector) {

    /// Returns the use in an entry of `envFrom`, a `valueFrom`, a volume or a projection, each of
    /// which has a selector for either kind.
    static Optional<Use> in(Pod pod, View<?> configMap, View<?> secret) {
      if (!configMap.isPresent() && !secret.isPresent()) {
        return Optional.empty();
      }
      Kind kind = configMap.isPresent() ? Kind.CONFIG_MAP : Kind.SECRET;
      var selector = ConfigMapProjection.of((configMap.isPresent() ? configMap : secret).json());
      String name =
          selector.name().isEmpty()
              ? SecretVolumeSource.of(secret.json()).secretName()
              : selector.name();
      return Optional.of(
          new Use(new Reference(kind, new ObjectKey(pod.namespace(), name)), selector));
    }

    /// Returns the uses in the environment and the volumes of a container.
    static List<Use> of(Pod pod, Container container) {
      List<Use> uses = new ArrayList<>(Environment.uses(pod, container));
      uses.addAll(VolumeFiles.uses(pod, container));
      return uses;
    }

    boolean isOptional() {
      return selector.optional().orElse(false);
    }

    String key() {
      return ConfigMapKeySelector.of(selector.json()).key();
    }
  }

  /// Returns the values that can become environment variables, by key.
  Map<String, byte[]> data(ObjectValue object) {
    return values(object, "data", kind == Kind.SECRET);
  }

  /// Returns the values that can become only files, by key.
  Map<String, byte[]> binaryData(ObjectValue object) {
    return values(object, "binaryData", /* isBase64= */ true);
  }

  private static Map<String, byte[]> values(ObjectValue object, String field, boolean isBase64) {
    ObjectValue data = object.object(field).orElse(ObjectValue.empty());
    Map<String, byte[]> values = new TreeMap<>();
    for (String name : data.names()) {
      String text = data.text(name).orElse("");
      values.put(
          name,
          isBase64 ? Base64.getMimeDecoder().decode(text) : text.getBytes(StandardCharsets.UTF_8));
    }
    return values;
  }

  String notFound() {
    return "%s \"%s\" not found".formatted(kind.resource, key.name());
  }

  String noKeyForVariable(String name) {
    return "couldn't find key %s in %s %s/%s"
        .formatted(name, kind.title, key.namespace(), key.name());
  }

  String noKeyForFile(String name) {
    return switch (kind) {
      case CONFIG_MAP -> "configmap references non-existent config key: " + name;
      case SECRET -> "references non-existent secret key: " + name;
    };
  }

  @Override
  public int hashCode() {
    return SeededHash.of(kind, key.namespace(), key.name());
  }
}
