package io.binnacle.apis.apps;

import java.util.function.Consumer;
import io.binnacle.apimachinery.error.GoInteger;
import io.binnacle.apimachinery.value.DeepEquality;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// The strategy for DaemonSets: an annotation counts the changes of the pod template.
record DaemonSetStrategy(KindTraits traits) implements Strategy {
  private static final String[] TEMPLATE_GENERATION = {
    "metadata", "annotations", "deprecated.daemonset.template.generation"
  };

  @Override
  public Optional<String> conversionError(ObjectValue object) {
    return object.text(TEMPLATE_GENERATION).flatMap(GoInteger::error);
  }

  @Override
  public ObjectValue normalize(ObjectValue object) {
    return object.withAt(
        Value.of(Long.toString(templateGeneration(object).orElse(0L))), TEMPLATE_GENERATION);
  }

  @Override
  public ObjectValue afterMutation(
      ObjectValue mutated, ObjectValue before, Consumer<String> warnings) {
    return mutated
        .at(TEMPLATE_GENERATION)
        .or(() -> before.at(TEMPLATE_GENERATION))
        .map(generation -> mutated.withAt(generation, TEMPLATE_GENERATION))
        .orElse(mutated);
  }

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    long submitted = templateGeneration(object).orElse(0L);
    return traits
        .beginGeneration(traits.dropStatus(object))
        .withAt(Value.of(Long.toString(Math.max(1, submitted))), TEMPLATE_GENERATION);
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    long count = templateGeneration(old).orElse(1L);
    boolean same =
        DeepEquality.semanticDeepEqual(object.at("spec", "template"), old.at("spec", "template"));
    ObjectValue updated =
        object.withAt(Value.of(Long.toString(same ? count : count + 1)), TEMPLATE_GENERATION);
    return traits.raiseGeneration(traits.keepStatus(updated, old), old);
  }

  @Override
  public ObjectValue prepareForStatus(ObjectValue object, ObjectValue old, WriteContext context) {
    // Upstream stores the template's generation in a field, so that an update of the status cannot
    // change it.
    return traits
        .keepAllButStatus(object, old)
        .withAt(Value.of(Long.toString(templateGeneration(old).orElse(0L))), TEMPLATE_GENERATION);
  }

  @Override
  public ObjectValue withoutVersionSpecificMetadata(ObjectValue object) {
    ObjectValue withoutGeneration = object.withoutAt(TEMPLATE_GENERATION);
    boolean empty =
        withoutGeneration
            .object("metadata", "annotations")
            .filter(ObjectValue::isEmpty)
            .isPresent();
    return empty ? withoutGeneration.withoutAt("metadata", "annotations") : withoutGeneration;
  }

  private static Optional<Long> templateGeneration(ObjectValue daemonSet) {
    return daemonSet.text(TEMPLATE_GENERATION).flatMap(GoInteger::parse);
  }
}
