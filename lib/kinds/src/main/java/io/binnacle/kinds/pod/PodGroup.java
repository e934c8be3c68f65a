package io.binnacle.kinds.pod;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.FieldType;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.core.v1.Pod;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The view of a PodGroup: pods that are scheduled together. The published views have no beta
/// kinds.
public final class PodGroup extends ResourceObject<PodGroup> {
  public static final ResourceType<PodGroup> TYPE =
      FieldType.resource(new PodGroup(null), "scheduling.k8s.io/v1beta1", "PodGroup", "podgroups");

  /// Delays the deletion of a group until its pods have ended.
  public static final String PROTECTION_FINALIZER = "scheduling.k8s.io/podgroup-protection";

  private PodGroup(@Nullable ObjectValue json) {
    super(json);
  }

  /// Returns the key of the group to which a pod belongs. The group need not exist.
  public static Optional<ObjectKey> keyOf(Pod pod) {
    return pod.spec()
        .schedulingGroup()
        .podGroupName()
        .map(name -> new ObjectKey(pod.namespace(), name));
  }

  @Override
  protected PodGroup wrap(@Nullable ObjectValue json) {
    return new PodGroup(json);
  }

  @Override
  public ResourceType<PodGroup> resourceType() {
    return TYPE;
  }

  /// Returns how many pods must get a node for any of them to get one: 1 unless it is a gang.
  public int minCount() {
    return json().integer("spec", "schedulingPolicy", "gang", "minCount").orElse(1L).intValue();
  }

  /// Whether preemption must evict all pods of the group or none.
  public boolean isDisruptedAsAWhole() {
    return json().object("spec", "disruptionMode", "all").isPresent();
  }

  public String priorityClassName() {
    return json().text("spec", "priorityClassName").orElse("");
  }

  public Optional<Integer> priority() {
    return json().integer("spec", "priority").map(Long::intValue);
  }

  /// @param className empty for none
  public PodGroup withPriority(String className, int priority) {
    ObjectValue changed = json().withAt(Value.of(priority), "spec", "priority");
    return wrap(
        className.isEmpty()
            ? changed
            : changed.withAt(Value.of(className), "spec", "priorityClassName"));
  }
}
