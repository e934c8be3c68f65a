package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The strategy for CustomResourceDefinitions: `status.storedVersions` lists every version that was
/// ever the storage version.
record CustomResourceDefinitionStrategy(KindTraits traits) implements Strategy {
  /// The fields of a version that upstream holds only once if all versions have the same value.
  private static final List<String> SHARED_FIELDS =
      List.of("schema", "subresources", "additionalPrinterColumns");

  /// Drops a conversion webhook without any settings, which upstream's internal version cannot
  /// hold.
  @Override
  public ObjectValue normalize(ObjectValue object) {
    ObjectValue webhook =
        object.object("spec", "conversion", "webhook").orElse(ObjectValue.empty());
    return webhook.has("clientConfig")
            || webhook
                .get("conversionReviewVersions")
                .filter(ListValue.class::isInstance)
                .isPresent()
        ? object
        : object.withoutAt("spec", "conversion", "webhook");
  }

  @Override
  public ObjectValue afterMutation(
      ObjectValue mutated, ObjectValue before, Consumer<String> warnings) {
    List<FieldError> errors = new ArrayList<>();
    for (String field : SHARED_FIELDS) {
      List<Optional<Value>> earlier = valuesInVersions(before, field);
      // Upstream keeps the shared value next to those that now differ.
      if (earlier.size() == 1
          && earlier.getFirst().isPresent()
          && valuesInVersions(mutated, field).size() > 1) {
        boolean isSchema = field.equals("schema");
        errors.add(
            FieldError.forbidden(
                isSchema ? "spec.validation" : "spec." + field,
                "top-level and per-version "
                    + (isSchema ? "schemas" : field)
                    + " are mutually exclusive"));
      }
    }
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(
          new GroupVersionKind("apiextensions.k8s.io", "v1", "CustomResourceDefinition"),
          Metadata.name(mutated),
          errors);
    }
    return hasVersions(mutated) || !hasVersions(before)
        ? mutated
        : mutated.withAt(ListValue.of(impliedVersion(before)), "spec", "versions");
  }

  private static boolean hasVersions(ObjectValue crd) {
    return !crd.items("spec", "versions").isEmpty();
  }

  /// Returns the version that later webhooks see after one has removed all versions. Upstream still
  /// has the first name and the shared fields.
  private static ObjectValue impliedVersion(ObjectValue before) {
    ObjectValue version = before.objects("spec", "versions").getFirst();
    ObjectValue.Builder implied =
        ObjectValue.builder()
            .put("name", version.text("name").orElse(""))
            .put("served", true)
            .put("storage", true);
    for (String field : SHARED_FIELDS) {
      if (valuesInVersions(before, field).size() == 1) {
        version.get(field).ifPresent(value -> implied.put(field, value));
      }
    }
    return implied.build();
  }

  /// Validation sees the [implied version][#impliedVersion] only if a later patch has kept it.
  private static ObjectValue withoutImpliedVersion(ObjectValue crd, WriteContext context) {
    return hasVersions(context.input().admissionResult().orElse(crd)) || !hasVersions(crd)
        ? crd
        : crd.withoutAt("spec", "versions");
  }

  /// Returns up to two different values that the versions have for a field.
  private static List<Optional<Value>> valuesInVersions(ObjectValue crd, String field) {
    return crd.objects("spec", "versions").stream()
        .map(version -> version.get(field))
        .distinct()
        .limit(2)
        .toList();
  }

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    ObjectValue crd = withoutImpliedVersion(object, context);
    return withStoredVersion(traits.beginGeneration(traits.dropStatus(crd)));
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    ObjectValue crd = withoutImpliedVersion(object, context);
    return withStoredVersion(traits.raiseGeneration(traits.keepStatus(crd, old), old));
  }

  static ObjectValue withStoredVersion(ObjectValue object) {
    Optional<Value> stored =
        object.objects("spec", "versions").stream()
            .filter(version -> version.flag("storage"))
            .findFirst()
            .flatMap(version -> version.get("name"));
    List<Value> versions = new ArrayList<>(object.items("status", "storedVersions"));
    if (stored.isEmpty() || versions.contains(stored.get())) {
      return object;
    }
    versions.add(stored.get());
    return object.withAt(new ListValue(versions), "status", "storedVersions");
  }
}
