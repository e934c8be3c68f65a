package io.binnacle.apis.autoscaling;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Validates HorizontalPodAutoscalers, as `ValidateHorizontalPodAutoscaler` of Kubernetes does.
/// Objects of `autoscaling/v1` are converted to v2, their storage version, before they are
/// validated.
public final class HpaRules implements KindRules {
  private static final int MAX_WINDOW_SECONDS = 3600;
  private static final int MAX_PERIOD_SECONDS = 1800;

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField spec = object.field("spec");
    boolean groupOptional = spec.field("scaleTargetRef", "kind").is("ReplicationController");
    check(
        spec,
        lowestMinReplicas(object, Optional.empty()),
        new ApiVersionRule(groupOptional, /* anyText= */ false),
        ApiVersionRule.GROUP_OPTIONAL);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField spec = object.field("spec");
    ValidatedField before = object.other(old).field("spec");
    ValidatedField target = spec.field("scaleTargetRef");
    ValidatedField targetBefore = before.field("scaleTargetRef");
    // An update may keep an invalid `apiVersion` that is already stored.
    boolean sameTarget =
        target.field("apiVersion").is(targetBefore.field("apiVersion").text())
            && target.field("kind").is(targetBefore.field("kind").text());
    boolean allowAnyVersion =
        before.field("metrics").items().stream()
            .filter(m -> m.field("type").is("Object") && m.field("object").isPresent())
            .map(m -> m.field("object", "describedObject", "apiVersion").text())
            .anyMatch(v -> ApiVersionRule.GROUP_OPTIONAL.error(v).isPresent());
    check(
        spec,
        lowestMinReplicas(object, Optional.of(old)),
        new ApiVersionRule(target.field("kind").is("ReplicationController"), sameTarget),
        new ApiVersionRule(/* groupOptional= */ true, allowAnyVersion));
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    if (object.has(VersionChange.DECLARED_METADATA_RULES)) {
      for (String member : List.of("kind", "name")) {
        if (DeclarativeValidation.isNewOrChanged(object, old, "spec", "scaleTargetRef", member)) {
          object.field("spec", "scaleTargetRef", member).requireNonEmpty();
        }
      }
    }
    DeclarativeValidation.requireAtLeast(
        object.field("spec", "minReplicas"), lowestMinReplicas(object, old));
    ValidatedField maximum = object.field("spec", "maxReplicas");
    if (maximum.requireNonEmpty()) {
      DeclarativeValidation.requireAtLeast(maximum, 1);
    }
  }

  /// An autoscaler that already scales to zero can continue to do so without the gate.
  private static int lowestMinReplicas(ValidatedField object, Optional<ObjectValue> old) {
    boolean wasZero = old.flatMap(o -> o.integer("spec", "minReplicas")).orElse(1L) == 0;
    return wasZero || object.isEnabled(FeatureGate.HPA_SCALE_TO_ZERO) ? 0 : 1;
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    if (object.has(VersionChange.HPA_CONDITION_GENERATION)) {
      for (ValidatedField condition : object.field("status", "conditions").items()) {
        condition.field("observedGeneration").requireNotNegative();
      }
    }
    object.field("status", "currentReplicas").requireNotNegative();
    object.field("status", "desiredReplicas").requireNotNegative();
  }

  /// How strictly the `apiVersion` of a reference is validated.
  ///
  /// @param groupOptional whether the group may be missing
  /// @param anyText whether any text is accepted
  private record ApiVersionRule(boolean groupOptional, boolean anyText) {
    static final ApiVersionRule GROUP_OPTIONAL =
        new ApiVersionRule(/* groupOptional= */ true, /* anyText= */ false);

    Optional<String> error(String version) {
      if (anyText) {
        return Optional.empty();
      }
      if (version.chars().filter(c -> c == '/').count() > 1) {
        return Optional.of("unexpected GroupVersion string: " + version);
      }
      return groupOptional || version.indexOf('/') > 0
          ? Optional.empty()
          : Optional.of("apiVersion must specify API group");
    }
  }

  private static void check(
      ValidatedField spec,
      int lowestMinReplicas,
      ApiVersionRule targetRule,
      ApiVersionRule describedObjectRule) {
    ValidatedField minimum = spec.field("minReplicas");
    ValidatedField maximum = spec.field("maxReplicas");
    long maxReplicas = maximum.integer().orElse(0);
    DeclarativeValidation.requireAtLeast(minimum, lowestMinReplicas);
    if (maxReplicas < 1 && !spec.has(VersionChange.MAX_REPLICAS_REQUIRED)) {
      maximum.reportInvalid("must be greater than 0", Long.toString(maxReplicas));
    } else if (maxReplicas == 0) {
      maximum.reportRequired("must be set and greater than 0");
    } else if (maxReplicas < 0) {
      maximum.reportInvalid("must be greater than or equal to 1");
    }
    if (minimum.isPresent() && maxReplicas < minimum.integer().orElse(0)) {
      maximum.reportInvalid(
          "must be greater than or equal to `minReplicas`", Long.toString(maxReplicas));
    }
    checkReference(spec.field("scaleTargetRef"), targetRule);
    checkMetrics(spec, describedObjectRule);
    checkScalingRules(spec.field("behavior", "scaleUp"));
    checkScalingRules(spec.field("behavior", "scaleDown"));
  }

  private static void checkReference(ValidatedField reference, ApiVersionRule rule) {
    for (String member : List.of("kind", "name")) {
      reference.field(member).checkRequired(NameRules::pathSegment);
    }
    ValidatedField version = reference.field("apiVersion");
    rule.error(version.text()).ifPresent(version::reportInvalidString);
  }

  private static void checkMetrics(ValidatedField spec, ApiVersionRule describedObjectRule) {
    ValidatedField metrics = spec.field("metrics");
    for (ValidatedField metric : metrics.items()) {
      MetricRules.check(metric, object -> checkReference(object, describedObjectRule));
    }
    ValidatedField minimum = spec.field("minReplicas");
    boolean hasObjectOrExternal =
        metrics.items().stream().anyMatch(m -> m.field("type").isOneOf("Object", "External"));
    if (minimum.isPresent() && minimum.integer().orElse(1) == 0 && !hasObjectOrExternal) {
      metrics.reportForbidden(
          "must specify at least one Object or External metric to support scaling to zero"
              + " replicas");
    }
  }

  private static void checkScalingRules(ValidatedField rules) {
    if (!rules.isPresent()) {
      return;
    }
    ValidatedField window = rules.field("stabilizationWindowSeconds");
    window.requireAtLeast(0, "must be greater than or equal to zero");
    checkAtMost(window, MAX_WINDOW_SECONDS);
    rules.field("selectPolicy").checkEnumIfPresent(List.of("Disabled", "Max", "Min"));
    rules.field("policies").requireNonEmpty("must specify at least one Policy");
    rules.field("policies").items().forEach(HpaRules::checkPolicy);
    rules.field("tolerance").ifPresent(ResourceRules::checkNotNegative);
  }

  private static void checkAtMost(ValidatedField number, int most) {
    number.requireAtMost(most, "must be less than or equal to " + most);
  }

  private static void checkPolicy(ValidatedField policy) {
    policy.field("type").requireOneOf(List.of("Percent", "Pods"));
    for (String member : List.of("value", "periodSeconds")) {
      policy.field(member).orZero().requireAtLeast(1, "must be greater than zero");
    }
    checkAtMost(policy.field("periodSeconds"), MAX_PERIOD_SECONDS);
  }
}
