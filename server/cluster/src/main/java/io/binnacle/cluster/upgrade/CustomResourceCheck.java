package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Cause;
import io.binnacle.cluster.upgrade.CompatibilityFindings.Effect;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.CustomResourceStrategy;
import io.binnacle.structural.ScaleSubresource;
import io.binnacle.structural.StructuralSchema;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds what another Kubernetes version would reject in the objects of one served version of a
/// CRD. The schema stays the same, but the CEL functions and their costs, the formats of strings
/// and numbers, and the rules for metadata differ. Confined to one thread.
final class CustomResourceCheck {
  /// The parts of messages that come from the schema. The rest can contain the object's values.
  private static final Pattern REASON =
      Pattern.compile(
          "(compilation failed|evaluating rule|cost exceeds limit for rule): .*|must be of type [^:]*|out of cost budget");

  private static final String WHOLE_OBJECT = "<nil>";
  private static final String FOLLOW_UP_ERROR = "some validation rules were not checked";

  private final String name;
  private final boolean becomesBuiltIn;
  private final CustomResourceStrategy before;
  private final CustomResourceStrategy after;

  CustomResourceCheck(
      ResourceDefinition resource, ObjectValue crd, KubernetesApi current, KubernetesApi target) {
    this.name = nameOf(resource.address());
    this.becomesBuiltIn =
        !target.catalog().of(resource.address().group(), resource.address().version()).isEmpty();
    this.before = strategy(resource, crd, current);
    this.after = strategy(resource, crd, target);
  }

  /// Returns the name with the version, as kubectl accepts it.
  static String nameOf(GroupVersionResource address) {
    return address.resource() + "." + address.version() + "." + address.group();
  }

  private static CustomResourceStrategy strategy(
      ResourceDefinition resource, ObjectValue crd, KubernetesApi api) {
    String versionName = resource.address().version();
    ObjectValue spec = crd.object("spec").orElse(ObjectValue.empty());
    ObjectValue version =
        spec.objects("versions").stream()
            .filter(item -> item.hasTextAt(versionName, "name"))
            .findFirst()
            .orElse(ObjectValue.empty());
    return new CustomResourceStrategy(
        resource.kind(),
        resource.namespaced(),
        StructuralSchema.of(
            api.features().version(),
            version.object("schema", "openAPIV3Schema").orElse(ObjectValue.empty()),
            spec.flag("preserveUnknownFields")),
        version.object("subresources", "status").isPresent(),
        ScaleSubresource.of(spec, versionName));
  }

  Set<Cause> causes(ObjectValue object) {
    if (becomesBuiltIn) {
      return Set.of(new Cause(Effect.NOT_SERVED, name, "", "a built-in API hides the CRD"));
    }
    // Ratcheting would excuse even the rules of the root in an update that changes nothing.
    ObjectValue updated = object.withAt(Value.of(""), "metadata", "labels", "binnacle.io/checked");
    Set<Cause> inUpdates =
        newCauses(Effect.UPDATE_REJECTED, rules -> rules.validateUpdate(updated, object, _ -> {}));
    return inUpdates.isEmpty()
        ? newCauses(Effect.CREATE_REJECTED, rules -> rules.validate(object))
        : inUpdates;
  }

  private Set<Cause> newCauses(
      Effect effect, Function<CustomResourceStrategy, List<FieldError>> validation) {
    List<FieldError> errors = validation.apply(after);
    if (errors.isEmpty()) {
      return Set.of();
    }
    Set<Cause> known =
        validation.apply(before).stream()
            .map(error -> causeOf(effect, error))
            .collect(Collectors.toSet());
    return errors.stream()
        .filter(error -> !error.body().contains(FOLLOW_UP_ERROR))
        .map(error -> causeOf(effect, error))
        .filter(cause -> !known.contains(cause))
        .collect(Collectors.toSet());
  }

  private Cause causeOf(Effect effect, FieldError error) {
    Matcher reason = REASON.matcher(error.body());
    return new Cause(
        effect,
        name,
        error.path().equals(WHOLE_OBJECT) ? "" : ObjectCompatibilityCheck.fieldOf(error),
        ObjectCompatibilityCheck.shortened(
            reason.find() ? reason.group() : error.body().split(":", 2)[0]));
  }
}
