package io.binnacle.admission.podsecurity;

import io.binnacle.views.core.v1.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The places in a pod where a field of a security context has a forbidden value: the pod's own
/// context and those of containers.
final class Offenders {
  private Offenders() {}

  /// Returns the places in words, as `pod` and `container "a"`; none if no value is forbidden.
  ///
  /// @param isForbidden tests a security context
  static List<String> of(PodTemplate pod, Predicate<SecurityContext> isForbidden) {
    List<String> offenders = new ArrayList<>();
    if (isForbidden.test(pod.securityContext())) {
      offenders.add("pod");
    }
    List<String> containers =
        pod.containersWith(container -> isForbidden.test(container.securityContext()));
    if (!containers.isEmpty()) {
      offenders.add(Violation.named("container", containers));
    }
    return offenders;
  }

  static String joined(List<String> offenders) {
    return String.join(" and ", offenders);
  }
}
