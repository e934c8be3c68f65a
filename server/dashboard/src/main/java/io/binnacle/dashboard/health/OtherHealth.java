package io.binnacle.dashboard.health;

import io.binnacle.dashboard.health.Symptom.Role;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// The health of objects other than Pods and workloads.
final class OtherHealth {
  private OtherHealth() {}

  static Verdict of(String resource, ObjectValue object) {
    return switch (resource) {
      case "nodes" -> ofNode(object);
      case "persistentvolumeclaims" -> ofClaim(object);
      case "services" -> Verdict.of(ofService(object));
      case "events", "events.events.k8s.io" -> Verdict.of(ofEvent(object));
      case "horizontalpodautoscalers.autoscaling" -> ofAutoscaler(object);
      case "poddisruptionbudgets.policy" -> Verdict.of(ofDisruptionBudget(object));
      case "certificatesigningrequests.certificates.k8s.io" -> Verdict.of(ofSigningRequest(object));
      case "apiservices.apiregistration.k8s.io" ->
          StatusCondition.find(object, "Available", "False")
              .map(
                  condition ->
                      Verdict.cause(ConventionalHealth.unmet(condition), condition.since()))
              .orElseGet(() -> ConventionalHealth.of(object));
      default -> ConventionalHealth.of(object);
    };
  }

  private static Verdict ofNode(ObjectValue node) {
    if (!StatusCondition.isTrue(node, "Ready")) {
      Optional<StatusCondition> ready = StatusCondition.find(node, "Ready");
      return Verdict.cause(
          Health.error("NotReady", ready.map(StatusCondition::message).orElse("")),
          ready.flatMap(StatusCondition::since).or(() -> Timestamps.creation(node)));
    }
    boolean isCordoned = node.flag("spec", "unschedulable");
    return StatusCondition.firstTrue(
            node, "MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable")
        .map(found -> Verdict.cause(Health.warning(found.type(), found.message()), found.since()))
        .orElse(Verdict.of(isCordoned ? Health.info("SchedulingDisabled") : Health.ok("Ready")));
  }

  private static Verdict ofClaim(ObjectValue claim) {
    if (!claim.text("status", "phase").orElse("Pending").equals("Pending")) {
      return ConventionalHealth.byPhase(claim);
    }
    Health health = Health.warning("Pending", "no volume is bound");
    Optional<Instant> since = Timestamps.creation(claim);
    return Verdict.starting(claim, health, Symptom.of(health, since, Role.WAIT).quietAfter(since));
  }

  /// Whether a Service works depends on its Pods.
  private static Health ofService(ObjectValue service) {
    boolean lacksAddress =
        service.hasTextAt("LoadBalancer", "spec", "type")
            && service.items("status", "loadBalancer", "ingress").isEmpty();
    return lacksAddress
        ? new Health(Health.Level.INFO, "Pending", "the load balancer has no address", 0)
        : Health.NO_STATUS;
  }

  /// An Event is no problem of its own.
  private static Health ofEvent(ObjectValue event) {
    String reason = event.text("reason").orElse("");
    return event.hasTextAt("Warning", "type") ? Health.warning(reason, "") : Health.info(reason);
  }

  private static Verdict ofAutoscaler(ObjectValue autoscaler) {
    return Stream.of("AbleToScale", "ScalingActive")
        .flatMap(type -> StatusCondition.find(autoscaler, type, "False").stream())
        .findFirst()
        .map(
            condition ->
                condition.reason().equals("ScalingDisabled")
                    ? Verdict.of(Health.info(condition.reason()))
                    : ConventionalHealth.notReady(autoscaler, condition))
        .orElseGet(
            () ->
                Verdict.of(
                    StatusCondition.isTrue(autoscaler, "ScalingActive")
                        ? Health.ok("ScalingActive")
                        : Health.NO_STATUS));
  }

  private static Health ofDisruptionBudget(ObjectValue budget) {
    return StatusCondition.find(budget, "DisruptionAllowed")
        .map(
            condition ->
                condition.status().equals("True")
                    ? Health.ok(condition.type())
                    : Health.info(condition.reasonOr("NoDisruptionAllowed")))
        .orElse(Health.NO_STATUS);
  }

  private static Health ofSigningRequest(ObjectValue request) {
    if (request.text("status", "certificate").isPresent()) {
      return Health.ok("Issued");
    }
    return StatusCondition.firstTrue(request, "Failed", "Denied")
        .map(condition -> Health.warning(condition.type(), condition.message()))
        .orElse(Health.info(StatusCondition.isTrue(request, "Approved") ? "Approved" : "Pending"));
  }
}
