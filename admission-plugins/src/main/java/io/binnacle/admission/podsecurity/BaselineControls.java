package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.podsecurity.Violation.named;
import static io.binnacle.admission.podsecurity.Violation.plural;
import static io.binnacle.admission.podsecurity.Violation.quoted;

import io.binnacle.views.core.v1.AppArmorProfile;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerPort;
import io.binnacle.views.core.v1.SecurityContext;
import io.binnacle.views.core.v1.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Controls of the level `baseline`, which prevents known ways to get more rights on a node. Pure.
final class BaselineControls {
  private static final String APP_ARMOR_ANNOTATION =
      "container.apparmor.security.beta.kubernetes.io/";
  private static final Set<String> APP_ARMOR_TYPES = Set.of("RuntimeDefault", "Localhost");

  /// The capabilities that container runtimes grant by default, without `NET_RAW`.
  private static final Set<String> CAPABILITIES =
      Set.of(
          "AUDIT_WRITE",
          "CHOWN",
          "DAC_OVERRIDE",
          "FOWNER",
          "FSETID",
          "KILL",
          "MKNOD",
          "NET_BIND_SERVICE",
          "SETFCAP",
          "SETGID",
          "SETPCAP",
          "SETUID",
          "SYS_CHROOT");

  private BaselineControls() {}

  static Optional<Violation> appArmorProfile(PodTemplate pod) {
    Predicate<SecurityContext> isForbidden = context -> forbiddenAppArmorType(context).isPresent();
    List<String> offenders = new ArrayList<>(Offenders.of(pod, isForbidden));
    List<String> values =
        new ArrayList<>(
            sorted(pod.securityContexts().flatMap(c -> forbiddenAppArmorType(c).stream())));
    Set<String> annotations =
        sorted(
            pod.annotations().entrySet().stream()
                .filter(each -> each.getKey().startsWith(APP_ARMOR_ANNOTATION))
                .filter(each -> !allowsAppArmorProfile(each.getValue()))
                .map(each -> each.getKey() + "=\"" + each.getValue() + "\""));
    if (!annotations.isEmpty()) {
      offenders.add(plural(annotations.size(), "annotation", "annotations"));
      values.addAll(annotations);
    }
    return Violation.unlessEmpty(
        offenders,
        plural(values.size(), "forbidden AppArmor profile", "forbidden AppArmor profiles"),
        () ->
            Offenders.joined(offenders)
                + " must not set AppArmor profile type to "
                + quoted(values));
  }

  private static Optional<String> forbiddenAppArmorType(SecurityContext securityContext) {
    return securityContext
        .appArmorProfile()
        .toOptional()
        .map(AppArmorProfile::type)
        .filter(type -> !APP_ARMOR_TYPES.contains(type));
  }

  private static boolean allowsAppArmorProfile(String annotation) {
    return annotation.isEmpty()
        || annotation.equals("runtime/default")
        || annotation.startsWith("localhost/");
  }

  static Optional<Violation> capabilities(PodTemplate pod) {
    return addedCapabilities(pod, CAPABILITIES)
        .map(detail -> new Violation("non-default capabilities", detail));
  }

  /// Tells which containers add capabilities other than those allowed.
  static Optional<String> addedCapabilities(PodTemplate pod, Set<String> allowed) {
    List<String> containers =
        pod.containersWith(container -> forbidden(container, allowed).findAny().isPresent());
    return containers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            named("container", containers)
                + " must not include "
                + quoted(sorted(pod.containers().stream().flatMap(c -> forbidden(c, allowed))))
                + " in securityContext.capabilities.add");
  }

  private static Stream<String> forbidden(Container container, Set<String> allowed) {
    return container.securityContext().capabilities().add().stream()
        .filter(capability -> !allowed.contains(capability));
  }

  static Optional<Violation> hostNamespaces(PodTemplate pod) {
    List<String> shared =
        Stream.of(
                Map.entry("hostNetwork", pod.spec().hostNetwork()),
                Map.entry("hostPID", pod.spec().hostPID()),
                Map.entry("hostIPC", pod.spec().hostIPC()))
            .filter(Map.Entry::getValue)
            .map(field -> field.getKey() + "=true")
            .toList();
    return Violation.unlessEmpty(shared, "host namespaces", () -> String.join(", ", shared));
  }

  static Optional<Violation> hostPathVolumes(PodTemplate pod) {
    List<String> volumes =
        pod.spec().volumes().stream()
            .filter(volume -> volume.hostPath().isPresent())
            .map(Volume::name)
            .toList();
    return Violation.unlessEmpty(volumes, "hostPath volumes", () -> named("volume", volumes));
  }

  static Optional<Violation> hostPorts(PodTemplate pod) {
    List<String> containers =
        pod.containersWith(container -> hostPorts(container).findAny().isPresent());
    return Violation.unlessEmpty(
        containers,
        "hostPort",
        () -> {
          // Upstream sorts the ports as text.
          Set<String> ports =
              sorted(pod.containers().stream().flatMap(BaselineControls::hostPorts));
          return named("container", containers)
              + plural(containers.size(), " uses ", " use ")
              + plural(ports.size(), "hostPort ", "hostPorts ")
              + String.join(", ", ports);
        });
  }

  private static Stream<String> hostPorts(Container container) {
    return container.ports().stream()
        .map(ContainerPort::hostPort)
        .filter(port -> port != 0)
        .map(String::valueOf);
  }

  static Optional<Violation> privileged(PodTemplate pod) {
    List<String> containers =
        pod.containersWith(container -> container.securityContext().privileged().orElse(false));
    return Violation.unlessEmpty(
        containers,
        "privileged",
        () -> named("container", containers) + " must not set securityContext.privileged=true");
  }

  static Optional<Violation> procMount(PodTemplate pod) {
    List<String> containers =
        pod.containersWith(container -> unusualProcMount(container).isPresent());
    return Violation.unlessEmpty(
        containers,
        "procMount",
        () ->
            named("container", containers)
                + " must not set securityContext.procMount to "
                + quoted(
                    sorted(pod.containers().stream().flatMap(c -> unusualProcMount(c).stream()))));
  }

  private static Optional<String> unusualProcMount(Container container) {
    return container
        .securityContext()
        .procMount()
        .filter(procMount -> !procMount.equals("Default"));
  }

  static Optional<Violation> windowsHostProcess(PodTemplate pod) {
    List<String> offenders =
        Offenders.of(pod, context -> context.windowsOptions().hostProcess().orElse(false));
    return Violation.unlessEmpty(
        offenders,
        "hostProcess",
        () ->
            Offenders.joined(offenders)
                + " must not set securityContext.windowsOptions.hostProcess=true");
  }

  /// Returns distinct texts in their order.
  static Set<String> sorted(Stream<String> texts) {
    return texts.collect(Collectors.toCollection(TreeSet::new));
  }
}
