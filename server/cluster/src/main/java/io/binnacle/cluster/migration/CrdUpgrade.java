package io.binnacle.cluster.migration;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Converts a CustomResourceDefinition from `v1beta1`, in which kube-apiserver stores all of them,
/// to `v1`. Pure.
final class CrdUpgrade {
  static final String OLD_VERSION = "apiextensions.k8s.io/v1beta1";

  private static final String COLUMNS = "additionalPrinterColumns";

  /// The fields that the old version has once if they are the same for all versions of the kind,
  /// with their names in a version.
  private static final Map<String, String> SHARED =
      Map.ofEntries(
          Map.entry("validation", "schema"),
          Map.entry("subresources", "subresources"),
          Map.entry("selectableFields", "selectableFields"),
          Map.entry(COLUMNS, COLUMNS));

  private CrdUpgrade() {}

  static ObjectValue toV1(ObjectValue definition) {
    ObjectValue old = definition.object("spec").orElse(ObjectValue.empty());
    ObjectValue spec =
        old.without("version")
            .with(
                "versions",
                new ListValue(versions(old).stream().map(v -> version(v, old)).toList()))
            .with("preserveUnknownFields", old.get("preserveUnknownFields").orElse(Value.of(true)));
    for (String name : SHARED.keySet()) {
      spec = spec.without(name);
    }
    Optional<ObjectValue> conversion = old.object("conversion").map(CrdUpgrade::conversion);
    return definition
        .with("apiVersion", Value.of("apiextensions.k8s.io/v1"))
        .with("spec", conversion.isPresent() ? spec.with("conversion", conversion.get()) : spec);
  }

  private static List<Value> versions(ObjectValue spec) {
    Optional<String> only = spec.text("version");
    if (only.isEmpty() || !spec.items("versions").isEmpty()) {
      return spec.items("versions");
    }
    return List.of(
        ObjectValue.builder()
            .put("name", only.get())
            .put("served", true)
            .put("storage", true)
            .build());
  }

  private static Value version(Value value, ObjectValue spec) {
    if (!(value instanceof ObjectValue version)) {
      return value;
    }
    ObjectValue.Builder builder = ObjectValue.builder().putAll(version);
    SHARED.forEach((name, inVersion) -> spec.get(name).ifPresent(v -> builder.put(inVersion, v)));
    ObjectValue complete = builder.build();
    return complete.with(
        COLUMNS, new ListValue(complete.items(COLUMNS).stream().map(CrdUpgrade::column).toList()));
  }

  private static Value column(Value value) {
    return value instanceof ObjectValue column && column.has("JSONPath")
        ? column.without("JSONPath").with("jsonPath", column.get("JSONPath").orElseThrow())
        : value;
  }

  private static ObjectValue conversion(ObjectValue old) {
    ObjectValue.Builder webhook = ObjectValue.builder();
    old.get("webhookClientConfig").ifPresent(config -> webhook.put("clientConfig", config));
    old.get("conversionReviewVersions")
        .ifPresent(versions -> webhook.put("conversionReviewVersions", versions));
    ObjectValue conversion = old.without("webhookClientConfig").without("conversionReviewVersions");
    return webhook.size() == 0 ? conversion : conversion.with("webhook", webhook.build());
  }
}
