package io.binnacle.admission.podsecurity;

import io.binnacle.spi.Meters;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.Locale;

/// Counts evaluations, exemptions and errors, as kube-apiserver does. Thread-safe.
final class PodSecurityMetrics {
  private final KubernetesVersion served;
  private final Meters meters;

  /// The counters of pods in namespaces without a policy, which are most. Counters that are looked
  /// up by their labels cost more.
  private final Meters.Counter privilegedCreates;

  private final Meters.Counter privilegedUpdates;

  PodSecurityMetrics(KubernetesVersion served, Meters meters) {
    this.served = served;
    this.meters = meters;
    this.privilegedCreates =
        evaluations("allow", LevelVersion.PRIVILEGED, Mode.ENFORCE, "create", "pod", "");
    this.privilegedUpdates =
        evaluations("allow", LevelVersion.PRIVILEGED, Mode.ENFORCE, "update", "pod", "");
    for (String resource : new String[] {"pod", "controller"}) {
      exemptions("create", resource, "");
      exemptions("update", resource, "");
    }
  }

  /// Counts a pod that needed no check, since the policy of its namespace allows everything.
  void countPrivileged(AdmissionRequest request) {
    if (!request.subresource().isEmpty()) {
      countEvaluation(/* allowed= */ true, LevelVersion.PRIVILEGED, Mode.ENFORCE, request);
    } else if (request.operation() == Operation.CREATE) {
      privilegedCreates.increment();
    } else {
      privilegedUpdates.increment();
    }
  }

  void countEvaluation(
      boolean allowed, LevelVersion standard, Mode mode, AdmissionRequest request) {
    evaluations(
            allowed ? "allow" : "deny",
            standard,
            mode,
            operation(request),
            resource(request),
            request.subresource())
        .increment();
  }

  void countExemption(AdmissionRequest request) {
    exemptions(operation(request), resource(request), request.subresource()).increment();
  }

  /// @param fatal whether the pod was not evaluated at all
  void countError(boolean fatal, AdmissionRequest request) {
    meters
        .counter(
            "pod_security_errors",
            "fatal",
            Boolean.toString(fatal),
            "request_operation",
            operation(request),
            "resource",
            resource(request),
            "subresource",
            request.subresource())
        .increment();
  }

  private Meters.Counter evaluations(
      String decision,
      LevelVersion standard,
      Mode mode,
      String operation,
      String resource,
      String subresource) {
    return meters.counter(
        "pod_security_evaluations",
        "decision",
        decision,
        "policy_level",
        standard.level().toString(),
        "policy_version",
        version(standard),
        "mode",
        mode.toString(),
        "request_operation",
        operation,
        "resource",
        resource,
        "subresource",
        subresource);
  }

  private Meters.Counter exemptions(String operation, String resource, String subresource) {
    return meters.counter(
        "pod_security_exemptions",
        "request_operation",
        operation,
        "resource",
        resource,
        "subresource",
        subresource);
  }

  /// Returns the version for a label. Labels of namespaces could otherwise make any number of them.
  private String version(LevelVersion standard) {
    PolicyVersion version = standard.version();
    if (standard.isPrivileged() || version.equals(PolicyVersion.LATEST)) {
      return PolicyVersion.LATEST.toString();
    }
    return version.minor() > served.minor() ? "future" : version.toString();
  }

  private static String operation(AdmissionRequest request) {
    return request.operation().name().toLowerCase(Locale.ROOT);
  }

  private static String resource(AdmissionRequest request) {
    return request.resource().qualifiedResource().equals("pods") ? "pod" : "controller";
  }
}
