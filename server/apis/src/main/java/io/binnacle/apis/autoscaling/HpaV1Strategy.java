package io.binnacle.apis.autoscaling;

import static io.binnacle.apis.autoscaling.HpaConversion.SPEC_ANNOTATIONS;
import static io.binnacle.apis.autoscaling.HpaConversion.STATUS_ANNOTATIONS;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// The strategy for HorizontalPodAutoscalers of `autoscaling/v1`, where annotations hold a part of
/// the spec and of the status. A write that may not change one of these may not change its
/// annotations either.
record HpaV1Strategy(KindTraits traits) implements Strategy {

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    return Strategy.super.prepareForCreate(
        keep(STATUS_ANNOTATIONS, object, ObjectValue.empty()), context);
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    return Strategy.super.prepareForUpdate(keep(STATUS_ANNOTATIONS, object, old), old, context);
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
