package io.binnacle.apis.core.volume;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// The strategy for PersistentVolumes: a new volume is Pending, and the server records when the
/// phase last changed.
record PersistentVolumeStrategy(KindTraits traits) implements Strategy {
  private static final String[] TRANSITION_TIME = {"status", "lastPhaseTransitionTime"};

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    return object.with(
        "status",
        ObjectValue.builder()
            .put("phase", "Pending")
            .put("lastPhaseTransitionTime", context.now().toString())
            .build());
  }

  @Override
  public ObjectValue prepareForStatus(ObjectValue object, ObjectValue old, WriteContext context) {
    ObjectValue volume = traits.keepAllButStatus(object, old);
    boolean samePhase = volume.text("status", "phase").equals(old.text("status", "phase"));
    Optional<String> transitionTime = volume.text(TRANSITION_TIME);
    Optional<String> oldTransitionTime = old.text(TRANSITION_TIME);
    if (samePhase && transitionTime.isEmpty() && oldTransitionTime.isPresent()) {
      return volume.withAt(Value.of(oldTransitionTime.get()), TRANSITION_TIME);
    }
    if (!samePhase && (transitionTime.isEmpty() || transitionTime.equals(oldTransitionTime))) {
      return volume.withAt(Value.of(context.now().toString()), TRANSITION_TIME);
    }
    return volume;
  }
}
