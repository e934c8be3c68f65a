package io.binnacle.kernel.operation;

import static io.binnacle.kernel.value.ObjectValues.copyMember;

import io.binnacle.kernel.apply.ManagedFields;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.operation.WriteSteps.UpdateStrategy;
import io.binnacle.kernel.strategy.CertificateRequestConditions;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Chooses the strategy for updates through each subresource. Pure.
final class UpdateStrategies {
  private UpdateStrategies() {}

  /// The strategy for updates through a subresource; empty for one that cannot be updated.
  static Optional<UpdateStrategy> of(Strategy strategy, String subresource) {
    return switch (subresource) {
      case "", "scale" -> Optional.of(new Main(strategy));
      case "status" -> Optional.of(new Status(strategy));
      case "finalize" -> Optional.of((object, old, _) -> copyMember(object, old, "status"));
      case "approval" -> Optional.of(UpdateStrategies::withApproval);
      case "ephemeralcontainers" ->
          Optional.of(
              (object, old, _) ->
                  raiseGenerationIfSpecChanged(withEphemeralContainers(object, old), old));
      case "resize" ->
          Optional.of(
              (object, old, _) -> raiseGenerationIfSpecChanged(withNewSizes(object, old), old));
      default -> Optional.empty();
    };
  }

  /// Updates of the object itself or of its Scale.
  private record Main(Strategy strategy) implements UpdateStrategy {
    @Override
    public ObjectValue prepare(ObjectValue object, ObjectValue old, WriteContext context) {
      return strategy.prepareForUpdate(object, old, context);
    }

    @Override
    public List<FieldError> validate(ObjectValue object, ObjectValue old, WriteContext context) {
      return strategy.validateUpdate(object, old, context);
    }

    @Override
    public boolean usesMainStrategy() {
      return true;
    }
  }

  /// Updates of `/status`.
  private record Status(Strategy strategy) implements UpdateStrategy {
    @Override
    public ObjectValue prepare(ObjectValue object, ObjectValue old, WriteContext context) {
      return strategy.prepareForStatus(object, old, context);
    }

    @Override
    public List<FieldError> validate(ObjectValue object, ObjectValue old, WriteContext context) {
      return strategy.validateStatus(object, old, context);
    }
  }

  /// `/approval` changes only the conditions of a CertificateSigningRequest, and sets their times.
  private static ObjectValue withApproval(
      ObjectValue object, ObjectValue old, WriteContext context) {
    List<Value> conditions =
        CertificateRequestConditions.withTimes(object, old, context.now())
            .items("status", "conditions");
    ObjectValue kept = copyMember(copyMember(object, old, "spec"), old, "status");
    return conditions.isEmpty()
        ? kept.withoutAt("status", "conditions")
        : kept.withAt(new ListValue(conditions), "status", "conditions");
  }

  /// `/ephemeralcontainers` changes only the ephemeral containers of a pod.
  private static ObjectValue withEphemeralContainers(ObjectValue object, ObjectValue old) {
    Optional<Value> containers = object.at("spec", "ephemeralContainers");
    ObjectValue pod = withFieldManagersOf(old, object);
    return containers.isPresent()
        ? pod.withAt(containers.get(), "spec", "ephemeralContainers")
        : pod.withoutAt("spec", "ephemeralContainers");
  }

  /// Returns the stored object with the field managers of the changed one.
  private static ObjectValue withFieldManagersOf(ObjectValue old, ObjectValue changed) {
    return ManagedFields.withEntries(old, new ListValue(ManagedFields.entries(changed)));
  }

  /// `/resize` changes only the `resources` of a pod, and `resources` and `resizePolicy` of its
  /// containers. Other containers than the pod has are left for validation to refuse.
  private static ObjectValue withNewSizes(ObjectValue object, ObjectValue old) {
    ObjectValue spec = old.object("spec").orElse(ObjectValue.empty());
    ObjectValue changed = object.object("spec").orElse(ObjectValue.empty());
    for (String list : List.of("containers", "initContainers")) {
      if (!namesOf(changed, list).equals(namesOf(spec, list))) {
        return object;
      }
      List<Value> containers = new ArrayList<>();
      for (int i = 0; i < spec.items(list).size(); i++) {
        ObjectValue container = (ObjectValue) spec.items(list).get(i);
        ObjectValue wanted = (ObjectValue) changed.items(list).get(i);
        containers.add(
            copyMember(copyMember(container, wanted, "resources"), wanted, "resizePolicy"));
      }
      if (!containers.isEmpty()) {
        spec = spec.with(list, new ListValue(containers));
      }
    }
    return withFieldManagersOf(old, object).with("spec", copyMember(spec, changed, "resources"));
  }

  private static List<Optional<Value>> namesOf(ObjectValue spec, String list) {
    return spec.items(list).stream()
        .map(container -> ((ObjectValue) container).get("name"))
        .toList();
  }

  private static ObjectValue raiseGenerationIfSpecChanged(ObjectValue pod, ObjectValue old) {
    if (pod.get("spec").equals(old.get("spec"))) {
      return pod;
    }
    long generation = old.integer("metadata", "generation").orElse(0L);
    return pod.withAt(NumberValue.of(generation + 1), "metadata", "generation");
  }
}
