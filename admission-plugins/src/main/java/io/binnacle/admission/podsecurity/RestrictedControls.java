package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.podsecurity.Violation.named;
import static io.binnacle.admission.podsecurity.Violation.plural;
import static io.binnacle.admission.podsecurity.Violation.quoted;

import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Volume;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Controls that only the level `restricted` has: pods must give up what they do not need. Pure.
final class RestrictedControls {
  private static final Set<String> VOLUMES =
      Set.of(
          "configMap",
          "csi",
          "downwardAPI",
          "emptyDir",
          "ephemeral",
          "image",
          "persistentVolumeClaim",
          "projected",
          "secret");

  private RestrictedControls() {}

  static Optional<Violation> privilegeEscalation(PodTemplate pod) {
    List<String> containers =
        pod.containersWith(
            container -> container.securityContext().allowPrivilegeEscalation().orElse(true));
    return Violation.unlessEmpty(
        containers,
        "allowPrivilegeEscalation != false",
        () ->
            named("container", containers)
                + " must set securityContext.allowPrivilegeEscalation=false");
  }

  static Optional<Violation> capabilities(PodTemplate pod) {
    List<String> keeping = pod.containersWith(container -> !dropsAllCapabilities(container));
    List<String> details =
        Stream.concat(
                keeping.isEmpty()
                    ? Stream.empty()
                    : Stream.of(
                        named("container", keeping)
                            + " must set securityContext.capabilities.drop=[\"ALL\"]"),
                BaselineControls.addedCapabilities(pod, Set.of("NET_BIND_SERVICE")).stream())
            .toList();
    return Violation.unlessEmpty(
        details, "unrestricted capabilities", () -> String.join("; ", details));
  }

  private static boolean dropsAllCapabilities(Container container) {
    return container.securityContext().capabilities().drop().contains("ALL");
  }

  static Optional<Violation> volumes(PodTemplate pod) {
    List<Volume> restricted =
        pod.spec().volumes().stream().filter(volume -> !VOLUMES.contains(type(volume))).toList();
    return Violation.unlessEmpty(
        restricted,
        "restricted volume types",
        () -> {
          Set<String> types =
              BaselineControls.sorted(restricted.stream().map(RestrictedControls::type));
          return named("volume", restricted.stream().map(Volume::name).toList())
              + plural(restricted.size(), " uses ", " use ")
              + plural(types.size(), "restricted volume type ", "restricted volume types ")
              + quoted(types);
        });
  }

  /// Returns the type of a volume, which is the name of the only member besides its own name.
  private static String type(Volume volume) {
    return volume.json().names().stream()
        .filter(member -> !member.equals("name"))
        .findFirst()
        .orElse("unknown");
  }

  static Optional<Violation> runAsNonRoot(PodTemplate pod) {
    String reason = "runAsNonRoot != true";
    List<String> offenders = Offenders.of(pod, context -> !context.runAsNonRoot().orElse(true));
    if (!offenders.isEmpty() || pod.securityContext().runAsNonRoot().orElse(false)) {
      return Violation.unlessEmpty(
          offenders,
          reason,
          () -> Offenders.joined(offenders) + " must not set securityContext.runAsNonRoot=false");
    }
    List<String> containers =
        pod.containersWith(container -> !container.securityContext().runAsNonRoot().orElse(false));
    return Violation.unlessEmpty(
        containers,
        reason,
        () ->
            "pod or "
                + named("container", containers)
                + " must set securityContext.runAsNonRoot=true");
  }

  static Optional<Violation> runAsUser(PodTemplate pod) {
    List<String> offenders =
        Offenders.of(pod, context -> context.runAsUser().filter(id -> id == 0).isPresent());
    return Violation.unlessEmpty(
        offenders, "runAsUser=0", () -> Offenders.joined(offenders) + " must not set runAsUser=0");
  }
}
