package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.admission.podsecurity.PodSecuritySettings.Exemptions;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.Status;
import io.binnacle.views.core.v1.Namespace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Refuses Namespaces whose Pod Security labels are invalid, and warns of pods that violate new
/// labels. Thread-safe.
record NamespaceLabelCheck(
    NamespacePolicy defaultPolicy, Exemptions exemptions, ExistingPods existingPods) {

  Verdict validate(AdmissionRequest request, AdmissionContext context) {
    Namespace namespace = object(request, Namespace.TYPE);
    PolicyLabels labels = PolicyLabels.of(namespace, defaultPolicy);
    Optional<PolicyLabels> old =
        request.operation() == Operation.CREATE
            ? Optional.empty()
            : Optional.of(PolicyLabels.of(oldObject(request, Namespace.TYPE), defaultPolicy));
    // Errors that are stored already must not prevent other changes.
    if (!labels.errors().isEmpty()
        && !labels.errors().equals(old.map(PolicyLabels::errors).orElse(List.of()))) {
      return new Verdict.Denied(invalid(request, labels));
    }
    LevelVersion enforced = labels.policy().enforce();
    if (old.isPresent() && !isStricter(enforced, old.get().policy().enforce())) {
      return Verdict.allowed();
    }
    if (exemptions.namespaces().contains(namespace.name())) {
      return new Verdict.Allowed(exemptionWarnings(namespace, labels.policy()));
    }
    return old.isEmpty()
        ? Verdict.allowed()
        : new Verdict.Allowed(
            existingPods.warnings(namespace.name(), enforced, context.remainingTime()));
  }

  /// Whether a standard may forbid pods that the old one allows.
  private static boolean isStricter(LevelVersion standard, LevelVersion old) {
    return !standard.isPrivileged()
        && (!standard.version().equals(old.version())
            || standard.level().compareTo(old.level()) > 0);
  }

  /// Returns a warning if an exempt Namespace has labels that would otherwise have an effect.
  private List<String> exemptionWarnings(Namespace namespace, NamespacePolicy policy) {
    if (policy.isPrivileged() || policy.isEquivalent(defaultPolicy)) {
      return List.of();
    }
    List<String> ignored =
        Stream.of(Mode.values())
            .flatMap(mode -> describe(mode, policy.in(mode), namespace).stream())
            .toList();
    return List.of(
        "namespace \""
            + namespace.name()
            + "\" is exempt from Pod Security, and the policy ("
            + String.join(", ", ignored)
            + ") will be ignored");
  }

  private static Optional<String> describe(Mode mode, LevelVersion standard, Namespace namespace) {
    Map<String, String> labels = namespace.labels();
    String label = PolicyLabels.PREFIX + mode;
    return !standard.isPrivileged()
            && (labels.containsKey(label) || labels.containsKey(label + "-version"))
        ? Optional.of(mode + "=" + standard)
        : Optional.empty();
  }

  private static Status invalid(AdmissionRequest request, PolicyLabels labels) {
    String name = request.key().name();
    String kind = request.kind().kind();
    String uid = "";
    int retryAfterSeconds = 0;
    List<Status.Cause> causes =
        labels.errors().stream()
            .map(error -> new Status.Cause("FieldValueInvalid", error.message(), error.field()))
            .toList();
    return new Status(
        422,
        "Invalid",
        kind + " \"" + name + "\" is invalid: " + labels.describeErrors(),
        Optional.of(
            new Status.Details(
                name, request.kind().group(), kind, uid, causes, retryAfterSeconds)));
  }
}
