package io.binnacle.admission.podsecurity;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Verdict;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Evaluates the policy of a namespace for a pod, and tells clients, the audit log and metrics of
/// violations, in upstream's words. Thread-safe.
final class PodEvaluation {
  static final String ENFORCED = PolicyLabels.PREFIX + "enforce-policy";
  static final String ERROR = PolicyLabels.PREFIX + "error";
  private static final String VIOLATIONS = PolicyLabels.PREFIX + "audit-violations";

  private final PodSecurityStandards standards;
  private final PodSecurityMetrics metrics;

  PodEvaluation(PodSecurityStandards standards, PodSecurityMetrics metrics) {
    this.standards = standards;
    this.metrics = metrics;
  }

  Verdict evaluate(
      PodTemplate pod,
      PolicyLabels labels,
      AdmissionRequest request,
      AdmissionContext context,
      PodSource source) {
    if (!labels.errors().isEmpty()) {
      metrics.countError(/* fatal= */ false, request);
      context.annotateAudit(ERROR, "Failed to parse policy: " + labels.describeErrors());
    }
    NamespacePolicy policy = labels.policy();
    Map<Mode, String> violated = violatedModes(pod, policy, source.modes());
    if (source.isEnforced()) {
      context.annotateAudit(ENFORCED, policy.enforce().toString());
      if (!violated.containsKey(Mode.ENFORCE)) {
        metrics.countEvaluation(/* allowed= */ true, policy.enforce(), Mode.ENFORCE, request);
      }
    }
    Verdict verdict = Verdict.allowed();
    for (Map.Entry<Mode, String> violation : violated.entrySet()) {
      Mode mode = violation.getKey();
      String text = violation.getValue();
      metrics.countEvaluation(/* allowed= */ false, policy.in(mode), mode, request);
      switch (mode) {
        case ENFORCE -> verdict = AdmissionErrors.deny(request, "violates " + text);
        case AUDIT -> context.annotateAudit(VIOLATIONS, "would violate " + text);
        case WARN -> verdict = new Verdict.Allowed(List.of("would violate " + text));
      }
    }
    return verdict;
  }

  /// Describes the violations in each mode that has some. A rejection replaces the warning.
  private Map<Mode, String> violatedModes(
      PodTemplate pod, NamespacePolicy policy, List<Mode> modes) {
    // The modes often have the same level, which is then evaluated once.
    Map<LevelVersion, List<Violation>> byStandard = new HashMap<>();
    Map<Mode, String> violated = new EnumMap<>(Mode.class);
    for (Mode mode : modes) {
      LevelVersion standard = policy.in(mode);
      List<Violation> violations =
          byStandard.computeIfAbsent(standard, _ -> standards.violations(standard, pod));
      if (!violations.isEmpty()) {
        violated.put(mode, "PodSecurity \"" + standard + "\": " + Violation.details(violations));
      }
    }
    if (violated.containsKey(Mode.ENFORCE)) {
      violated.remove(Mode.WARN);
    }
    return violated;
  }
}
