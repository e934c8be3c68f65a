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
    if (request.operation() == Operation.CREATE) {
      return labels.errors().isEmpty()
          ? new Verdict.Allowed(exemptionWarnings(namespace, labels.policy()))
          : new Verdict.Denied(invalid(request, labels));
    }
    PolicyLabels old = PolicyLabels.of(oldObject(request, Namespace.TYPE), defaultPolicy);
    // Errors that are stored already must not prevent other changes.
    if (!labels.errors().isEmpty() && !labels.errors().equals(old.errors())) {
      return new Verdict.Denied(invalid(request, labels));
    }
    if (!isStricter(labels.policy().enforce(), old.policy().enforce())) {
      return Verdict.allowed();
    }
    String name = namespace.name();
    return new Verdict.Allowed(
        exemptions.namespaces().contains(name)
            ? exemptionWarnings(namespace, labels.policy())
            : existingPods.warnings(name, labels.policy().enforce(), context.remainingTime()));
  }

  /// Whether a standard may forbid pods that the old one allows.
  private static boolean isStricter(LevelVersion standard, LevelVersion old) {
    return !standard.isPrivileged()
        && (!standard.version().equals(old.version())
            || standard.level().compareTo(old.level()) > 0);
  }

  /// Returns a warning if the Namespace has labels that have no effect, since it is exempt.
  private List<String> exemptionWarnings(Namespace namespace, NamespacePolicy policy) {
    String name = namespace.name();
    if (!exemptions.namespaces().contains(name)
        || policy.isPrivileged()
        || policy.isEquivalent(defaultPolicy)) {
      return List.of();
    }
    List<String> ignored =
        Stream.of(
                describe("enforce", policy.enforce(), namespace),
                describe("audit", policy.audit(), namespace),
                describe("warn", policy.warn(), namespace))
            .flatMap(Optional::stream)
            .toList();
    return List.of(
        "namespace \""
            + name
            + "\" is exempt from Pod Security, and the policy ("
            + String.join(", ", ignored)
            + ") will be ignored");
  }

  private static Optional<String> describe(
      String mode, LevelVersion standard, Namespace namespace) {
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
