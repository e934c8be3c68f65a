package io.binnacle.apis.core.namespace;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.UpdateStrategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The strategy for Namespaces: `spec.finalizers` is set on creation and changes only through
/// `/finalize`.
record NamespaceStrategy(KindTraits traits) implements Strategy {
  private static final Value KUBERNETES = Value.of("kubernetes");
  static final String NAME_LABEL = "kubernetes.io/metadata.name";

  @Override
  public ObjectValue normalize(ObjectValue object) {
    String name = object.text("metadata", "name").orElse("");
    return name.isEmpty()
        ? object
        : object.withAt(Value.of(name), "metadata", "labels", NAME_LABEL);
  }

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    List<Value> finalizers = new ArrayList<>(object.items("spec", "finalizers"));
    if (!finalizers.contains(KUBERNETES)) {
      finalizers.add(KUBERNETES);
    }
    return withNameLabel(object, context)
        .with("spec", ObjectValue.of("finalizers", new ListValue(finalizers)))
        .with("status", ObjectValue.of("phase", Value.of("Active")));
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    ObjectValue kept = ObjectValues.copyMember(object, old, "spec");
    return withNameLabel(traits.keepStatus(kept, old), context);
  }

  /// Sets the label by which selectors find a namespace by name, whatever the client sent.
  private static ObjectValue withNameLabel(ObjectValue object, WriteContext context) {
    return object.withAt(Value.of(context.key().name()), "metadata", "labels", NAME_LABEL);
  }

  @Override
  public ObjectValue prepareForStatus(ObjectValue object, ObjectValue old, WriteContext context) {
    return withNameLabel(traits.keepAllButStatus(object, old), context);
  }

  @Override
  public List<FieldError> validateStatus(
      ObjectValue object, ObjectValue old, WriteContext context) {
    String phase = object.text("status", "phase").orElse("");
    boolean deleting = object.text("metadata", "deletionTimestamp").isPresent();
    if (!deleting && !phase.equals("Active")) {
      return List.of(
          FieldError.invalid(
              "status.Phase",
              ValidatedField.jsonText(phase),
              "may only be 'Active' if `deletionTimestamp` is empty"));
    }
    if (deleting && !phase.equals("Terminating")) {
      return List.of(
          FieldError.invalid(
              "status.Phase",
              ValidatedField.jsonText(phase),
              "may only be 'Terminating' if `deletionTimestamp` is not empty"));
    }
    return List.of();
  }

  @Override
  public Optional<UpdateStrategy> updateThrough(String subresource) {
    return subresource.equals("finalize")
        ? Optional.of((object, old, _) -> ObjectValues.copyMember(object, old, "status"))
        : Optional.empty();
  }
}
