package io.binnacle.controllers.tainteviction;

import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.views.meta.v1.ObjectMeta;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Reports the progress of a DeviceTaintRule in its condition `EvictionInProgress`. Thread-safe.
final class TaintRuleStatus {

  private static final String TYPE = "EvictionInProgress";

  /// The least time between two updates for the same generation of a rule.
  private static final Duration PERIOD = Duration.ofSeconds(10);

  private final TypedInformer<Pod> pods;
  private final DeviceClaims claims;
  private final DeviceTaints taints;
  private final Clock clock;

  /// How many pods this controller has evicted, by the uids of the rules.
  private final Map<String, Long> evicted = new ConcurrentHashMap<>();

  TaintRuleStatus(TypedInformer<Pod> pods, DeviceClaims claims, DeviceTaints taints, Clock clock) {
    this.pods = pods;
    this.claims = claims;
    this.taints = taints;
    this.clock = clock;
  }

  void countEviction(DeviceTaintRule rule) {
    evicted.merge(rule.uid(), 1L, Long::sum);
  }

  void forget(DeviceTaintRule rule) {
    evicted.remove(rule.uid());
  }

  Result update(DeviceTaintRule rule, TypedClient client) throws SpiException {
    Instant now = clock.instant();
    long generation = rule.metadata().generation();
    Optional<Condition> current =
        Conditions.find(rule, TYPE).filter(found -> found.observedGeneration() == generation);
    Optional<Instant> next =
        current
            .flatMap(Condition::lastTransitionTime)
            .map(last -> last.plus(PERIOD))
            .filter(now::isBefore);
    if (next.isPresent()) {
      return new Result.Again(Duration.between(now, next.get()));
    }
    Condition wanted = conditionOf(rule);
    if (current.isEmpty() || !Conditions.has(rule, wanted)) {
      // The message is required, so it must be written even if it is empty.
      Condition dated =
          wanted
              .withMessage(wanted.message())
              .withObservedGeneration(generation)
              .withLastTransitionTime(now);
      client.apply(
          new DeviceTaintRule()
              .withMetadata(new ObjectMeta().withName(rule.name()).withUid(rule.uid()))
              .withStatus(status -> status.withConditions(List.of(dated))),
          "status",
          "device-taint-eviction-controller");
    }
    return new Result.Done();
  }

  private Condition conditionOf(DeviceTaintRule rule) {
    long done = evicted.getOrDefault(rule.uid(), 0L);
    Condition condition =
        switch (rule.spec().taint().effect()) {
          case Taint.NO_EXECUTE -> progress(affectedPods(rule), done);
          case "None" -> Conditions.of(TYPE, false, "NoEffect", preview(rule));
          default ->
              Conditions.of(
                  TYPE, false, "OtherEffect", "Eviction only happens for the NoExecute effect.");
        };
    return done == 0
        ? condition
        : condition.withMessage(
            "%s %s evicted since starting the controller."
                .formatted(condition.message(), count(done, "pod", "pods"))
                .strip());
  }

  private static Condition progress(List<Pod> pending, long done) {
    if (pending.isEmpty()) {
      return Conditions.of(TYPE, false, done > 0 ? "Completed" : "NotStarted", "");
    }
    return Conditions.of(
        TYPE,
        true,
        "PodsPendingEviction",
        "%s to be evicted in %s."
            .formatted(count(pending.size(), "pod needs", "pods need"), namespacesOf(pending)));
  }

  /// Describes what a rule would do if its effect was `NoExecute`.
  private String preview(DeviceTaintRule rule) {
    List<Pod> affected = affectedPods(rule);
    return ("%s selected. %s selected. %s would be evicted in %s if the effect was NoExecute. This"
            + " information will not be updated again. Recreate the DeviceTaintRule to trigger an"
            + " update.")
        .formatted(
            count(taints.countPublished(rule), "published device", "published devices"),
            count(claims.countAllocated(rule), "allocated device", "allocated devices"),
            count(affected.size(), "pod", "pods"),
            namespacesOf(affected));
  }

  /// Returns the pods that the taint of a rule evicts, now or later, with the effect `NoExecute`.
  private List<Pod> affectedPods(DeviceTaintRule rule) {
    return claims.usersOf(rule).stream()
        .flatMap(key -> pods.get(key).stream())
        .filter(pod -> !pod.isBeingDeleted())
        .filter(
            pod ->
                claims.devicesOf(pod).stream()
                    .anyMatch(device -> taints.evictionBy(rule, device).isPresent()))
        .toList();
  }

  private static String namespacesOf(List<Pod> pods) {
    long namespaces = pods.stream().map(Pod::namespace).distinct().count();
    return count(namespaces, "namespace", "different namespaces");
  }

  private static String count(long number, String one, String several) {
    return number + " " + (number == 1 ? one : several);
  }
}
