package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Pod;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The PodGroups and the pods that refer to them. Empty unless the feature gate `GenericWorkload`
/// is enabled. Not thread-safe.
public final class PodGroups {
  private final Map<ObjectKey, PodGroup> groups = new HashMap<>();
  private final Map<String, ObjectKey> groupsByUid = new HashMap<>();

  /// By the keys of their groups, which may not exist, and by their uids; the oldest first.
  private final Map<ObjectKey, Map<String, Member>> members = new HashMap<>();

  /// A pod that has not ended, with the fields in which all pods of a group must agree.
  public record Member(String uid, String schedulerName, int priority, String preemptionPolicy) {
    public static Member of(Pod pod) {
      return new Member(
          pod.uid(),
          pod.spec().schedulerName(),
          pod.spec().priority().orElse(0),
          pod.spec().preemptionPolicy().orElse("PreemptLowerPriority"));
    }
  }

  public Optional<PodGroup> get(ObjectKey key) {
    return Optional.ofNullable(groups.get(key));
  }

  public Collection<PodGroup> all() {
    return groups.values();
  }

  public void put(PodGroup group) {
    groups.put(group.key(), group);
  }

  public void remove(ObjectKey key) {
    groups.remove(key);
  }

  /// Returns the key of the group to which a pod refers.
  public Optional<ObjectKey> keyOf(String uid) {
    return Optional.ofNullable(groupsByUid.get(uid));
  }

  public Collection<Member> members(ObjectKey key) {
    return members.getOrDefault(key, Map.of()).values();
  }

  /// Adds a pod if it refers to a group. That reference never changes.
  public void addMember(Pod pod) {
    Optional<ObjectKey> key = PodGroup.keyOf(pod);
    if (key.isPresent() && groupsByUid.putIfAbsent(pod.uid(), key.get()) == null) {
      members.computeIfAbsent(key.get(), _ -> new LinkedHashMap<>()).put(pod.uid(), Member.of(pod));
    }
  }

  /// @return the key of the pod's group, if it had one
  public Optional<ObjectKey> removeMember(String uid) {
    ObjectKey key = groupsByUid.remove(uid);
    if (key != null) {
      members.computeIfPresent(
          key,
          (_, pods) -> {
            pods.remove(uid);
            return pods.isEmpty() ? null : pods;
          });
    }
    return Optional.ofNullable(key);
  }
}
