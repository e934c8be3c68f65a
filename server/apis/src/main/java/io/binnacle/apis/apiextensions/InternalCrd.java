package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Converts a CustomResourceDefinition to upstream's internal version, whose field paths are used
/// in error messages: fields that are equal in all versions are moved from `spec.versions` up into
/// `spec`.
final class InternalCrd {
  /// The name of a field in `spec.versions`, and its name when it is moved up into `spec`.
  private enum Part {
    SUBRESOURCES("subresources", "subresources"),
    SCHEMA("schema", "validation"),
    COLUMNS("additionalPrinterColumns", "additionalPrinterColumns"),
    SELECTABLE("selectableFields", "selectableFields");

    private final String inVersion;
    private final String inSpec;

    Part(String inVersion, String inSpec) {
      this.inVersion = inVersion;
      this.inSpec = inSpec;
    }
  }

  private InternalCrd() {}

  /// Keeps the empty fields that the client sent, unless they make equal versions differ.
  static ValidatedField of(ValidatedField crd) {
    ObjectValue internal = of(crd.object());
    if (Subtrees.isSame(crd.object(), crd.shownObject())) {
      return crd.withValue(internal);
    }
    ObjectValue shown = of(crd.shownObject());
    boolean isAlike =
        shown.at("spec", "validation").isPresent() == internal.at("spec", "validation").isPresent();
    return crd.withValue(internal, isAlike ? shown : internal);
  }

  static ObjectValue of(ObjectValue crd) {
    ObjectValue spec = crd.object("spec").orElse(ObjectValue.empty());
    List<ObjectValue> versions =
        new ArrayList<>(
            spec.items("versions").stream()
                .map(v -> v instanceof ObjectValue object ? object : ObjectValue.empty())
                .toList());
    if (!versions.isEmpty()) {
      for (Part part : Part.values()) {
        spec = moveUpIfEqual(spec, versions, part);
      }
      String first = versions.getFirst().text("name").orElse("");
      spec =
          spec.with("version", Value.of(first))
              .with("versions", new ListValue(List.copyOf(versions)));
    }
    ObjectValue conversion = spec.object("conversion").orElse(ObjectValue.empty());
    if (!conversion.isEmpty()) {
      spec = spec.with("conversion", conversion(conversion));
    }
    return crd.with("spec", spec);
  }

  private static ObjectValue moveUpIfEqual(
      ObjectValue spec, List<ObjectValue> versions, Part part) {
    Optional<Value> first = member(versions.getFirst(), part.inVersion);
    if (!versions.stream().allMatch(v -> member(v, part.inVersion).equals(first))) {
      return spec;
    }
    versions.replaceAll(version -> version.without(part.inVersion));
    return first.map(value -> spec.with(part.inSpec, value)).orElse(spec);
  }

  /// Returns a field of a version; empty if it is null or an empty list, since Go does not
  /// distinguish an empty list from an absent one.
  private static Optional<Value> member(ObjectValue version, String name) {
    return version
        .get(name)
        .filter(value -> !(value instanceof NullValue))
        .filter(value -> !(value instanceof ListValue list && list.isEmpty()));
  }

  private static ObjectValue conversion(ObjectValue conversion) {
    ObjectValue.Builder flat = ObjectValue.builder();
    conversion.get("strategy").ifPresent(strategy -> flat.put("strategy", strategy));
    ObjectValue webhook = conversion.object("webhook").orElse(ObjectValue.empty());
    webhook.object("clientConfig").ifPresent(client -> flat.put("webhookClientConfig", client));
    webhook
        .get("conversionReviewVersions")
        .ifPresent(versions -> flat.put("conversionReviewVersions", versions));
    return flat.build();
  }

  /// Whether a condition in the status of a CRD is true.
  static boolean conditionIsTrue(ObjectValue crd, String condition) {
    return crd.items("status", "conditions").stream()
        .map(c -> c instanceof ObjectValue object ? object : ObjectValue.empty())
        .filter(c -> c.text("type").orElse("").equals(condition))
        .findFirst()
        .filter(c -> c.text("status").orElse("").equals("True"))
        .isPresent();
  }

  /// Whether fields without a schema are preserved.
  static boolean preservesUnknownFields(ObjectValue crd) {
    return crd.at("spec", "preserveUnknownFields").equals(Optional.of(BoolValue.TRUE));
  }
}
