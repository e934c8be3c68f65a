package io.binnacle.apis.autoscaling;

import static io.binnacle.apis.autoscaling.HpaConversion.SPEC_ANNOTATIONS;
import static io.binnacle.apis.autoscaling.HpaConversion.STATUS_ANNOTATIONS;

import io.binnacle.apimachinery.builtin.BuiltInSchemas;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.ObjectNormalizer;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The strategy for HorizontalPodAutoscalers of `autoscaling/v1`, where annotations hold a part of
/// the spec and of the status. A write that may not change one of these may not change its
/// annotations either.
record HpaV1Strategy(KindTraits traits, KubernetesFeatures features) implements Strategy {
  private static final GroupVersionKind V2 =
      new GroupVersionKind("autoscaling", "v2", "HorizontalPodAutoscaler");

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    return Strategy.super.prepareForCreate(
        keep(
            STATUS_ANNOTATIONS,
            withoutDisabledFields(object, Optional.empty()),
            ObjectValue.empty()),
        context);
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    ObjectValue enabled = withoutDisabledFields(object, Optional.of(old));
    ObjectValue prepared = traits.keepStatus(keep(STATUS_ANNOTATIONS, enabled, old), old);
    if (traits.generation().isEmpty()) {
      return prepared;
    }
    // Only `v2` has the whole spec in its fields.
    return traits
        .raiseGeneration(inV2(prepared), inV2(old))
        .at("metadata", "generation")
        .map(generation -> prepared.withAt(generation, "metadata", "generation"))
        .orElse(prepared);
  }

  /// Drops the tolerances, which are in an annotation here, while their gate is disabled.
  private ObjectValue withoutDisabledFields(ObjectValue autoscaler, Optional<ObjectValue> old) {
    if (FeatureGate.HPA_CONFIGURABLE_TOLERANCE.isEnabledIn(features)) {
      return autoscaler;
    }
    HpaConversion conversion = new HpaConversion();
    ObjectValue dropped =
        HorizontalPodAutoscalerKind.TOLERANCES.drop(
            conversion.toStorage(autoscaler), old.map(conversion::toStorage));
    return keep(
        List.<String[]>of(HpaConversion.BEHAVIOUR), autoscaler, conversion.fromStorage(dropped));
  }

  private ObjectValue inV2(ObjectValue autoscaler) {
    ObjectValue converted = new HpaConversion().toStorage(autoscaler);
    try {
      return ObjectNormalizer.normalize(converted, BuiltInSchemas.of(features.version(), V2))
          .object();
    } catch (IllTypedException inAnnotation) {
      // The write fails later.
      return converted;
    }
  }

  @Override
  public ObjectValue prepareForStatus(ObjectValue object, ObjectValue old, WriteContext context) {
    return Strategy.super.prepareForStatus(keep(SPEC_ANNOTATIONS, object, old), old, context);
  }

  private static ObjectValue keep(List<String[]> annotations, ObjectValue object, ObjectValue old) {
    ObjectValue kept = object;
    for (String[] path : annotations) {
      kept =
          old.at(path).isPresent() ? kept.withAt(old.at(path).get(), path) : kept.withoutAt(path);
    }
    return kept;
  }
}
