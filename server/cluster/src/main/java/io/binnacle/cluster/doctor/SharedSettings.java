package io.binnacle.cluster.doctor;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What should be equal on all servers of a cluster. It is stored, so it must contain no secret.
///
/// @param values by the setting's name. Each is a set; an ordered list is a single text
/// @param digestKey identifies the secret key of `digests`
/// @param digests keyed hashes of the settings that may contain secrets, by their names
public record SharedSettings(
    Map<String, Set<String>> values, String digestKey, Map<String, String> digests) {
  public static final String VERSION = "version";
  public static final String PLUGINS = "plugins";
  public static final String ENCRYPTION_KEYS = "encryption keys";
  public static final String KUBERNETES_VERSION = "the Kubernetes version";
  public static final String FEATURE_GATES = "--feature-gates";
  public static final String ENABLED_APIS = "enabled APIs";
  public static final String DISABLED_APIS = "disabled APIs";

  /// The settings of a server that does not know the defaults of its cluster yet.
  public static final SharedSettings UNKNOWN = new SharedSettings(Map.of(), "", Map.of());

  public SharedSettings {
    values = HashTables.copyOf(values);
    digests = HashTables.copyOf(digests);
  }

  SharedSettings withoutKubernetes() {
    Map<String, Set<String>> others = new TreeMap<>(values);
    others
        .keySet()
        .removeAll(Set.of(KUBERNETES_VERSION, FEATURE_GATES, ENABLED_APIS, DISABLED_APIS));
    return new SharedSettings(others, digestKey, digests);
  }

  ObjectValue toJson() {
    ObjectValue.Builder valuesJson = ObjectValue.builder();
    new TreeMap<>(values).forEach((name, items) -> valuesJson.put(name, TextLists.sorted(items)));
    ObjectValue.Builder digestsJson = ObjectValue.builder();
    new TreeMap<>(digests).forEach(digestsJson::put);
    return ObjectValue.builder()
        .put("values", valuesJson.build())
        .put("digestKey", digestKey)
        .put("digests", digestsJson.build())
        .build();
  }

  static SharedSettings of(ObjectValue json) {
    ObjectValue values = json.object("values").orElse(ObjectValue.empty());
    ObjectValue digests = json.object("digests").orElse(ObjectValue.empty());
    return new SharedSettings(
        values.names().stream()
            .collect(Collectors.toMap(name -> name, name -> HashTables.setOf(values.texts(name)))),
        json.text("digestKey").orElse(""),
        digests.names().stream()
            .collect(Collectors.toMap(name -> name, name -> digests.text(name).orElse(""))));
  }
}
