package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.podsecurity.Violation.named;
import static io.binnacle.admission.podsecurity.Violation.plural;
import static io.binnacle.admission.podsecurity.Violation.quoted;

import io.binnacle.views.core.v1.SecurityContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The controls of seccomp profiles, which filter system calls. Pure.
final class SeccompProfile {
  private static final String REASON = "seccompProfile";
  private static final String POD_ANNOTATION = "seccomp.security.alpha.kubernetes.io/pod";
  private static final String CONTAINER_ANNOTATION =
      "container.seccomp.security.alpha.kubernetes.io/";
  private static final Set<String> TYPES = Set.of("RuntimeDefault", "Localhost");

  private SeccompProfile() {}

  /// Checks the annotations that had the profiles before there were fields.
  static Optional<Violation> checkAnnotations(PodTemplate pod) {
    Set<String> forbidden =
        BaselineControls.sorted(
            Stream.concat(
                    Stream.of(POD_ANNOTATION),
                    pod.containers().stream()
                        .map(container -> CONTAINER_ANNOTATION + container.name()))
                .flatMap(name -> forbiddenAnnotation(pod, name).stream()));
    return Violation.unlessEmpty(
        forbidden,
        REASON,
        () ->
            plural(forbidden.size(), "forbidden annotation ", "forbidden annotations ")
                + String.join(", ", forbidden));
  }

  private static Optional<String> forbiddenAnnotation(PodTemplate pod, String name) {
    return pod.annotations()
        .find(name)
        .filter(
            value ->
                !value.equals("runtime/default")
                    && !value.equals("docker/default")
                    && !value.startsWith("localhost/"))
        .map(value -> name + "=\"" + value + "\"");
  }

  /// Checks that no profile is switched off.
  static Optional<Violation> checkFields(PodTemplate pod) {
    List<String> offenders =
        Offenders.of(
            pod, context -> type(context).filter(type -> !TYPES.contains(type)).isPresent());
    return Violation.unlessEmpty(
        offenders,
        REASON,
        () ->
            Offenders.joined(offenders)
                + " must not set securityContext.seccompProfile.type to "
                + quoted(
                    BaselineControls.sorted(
                        pod.securityContexts()
                            .flatMap(context -> type(context).stream())
                            .filter(type -> !TYPES.contains(type)))));
  }

  /// Checks that each container has a profile, its own or the pod's.
  static Optional<Violation> require(PodTemplate pod) {
    Optional<Violation> forbidden = checkFields(pod);
    if (forbidden.isPresent() || type(pod.securityContext()).isPresent()) {
      return forbidden;
    }
    List<String> containers =
        pod.containersWith(container -> type(container.securityContext()).isEmpty());
    return Violation.unlessEmpty(
        containers,
        REASON,
        () ->
            "pod or "
                + named("container", containers)
                + " must set securityContext.seccompProfile.type to \"RuntimeDefault\" or"
                + " \"Localhost\"");
  }

  private static Optional<String> type(SecurityContext securityContext) {
    return securityContext.seccompProfile().toOptional().map(profile -> profile.type());
  }
}
