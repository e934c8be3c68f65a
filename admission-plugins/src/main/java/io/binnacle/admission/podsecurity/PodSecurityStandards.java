package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.podsecurity.Check.exceptForWindows;
import static io.binnacle.admission.podsecurity.Check.exceptWithUserNamespace;

import io.binnacle.spi.model.KubernetesVersion;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The controls of the Pod Security Standards in all versions. Immutable.
///
/// Each level has its controls in the order of their names in upstream, which is that of the
/// violations in messages.
final class PodSecurityStandards {
  /// The last minor version that changed a control. Later ones are the same.
  private static final int NEWEST = 37;

  private static final List<Control> BASELINE =
      List.of(
          Control.since(0, BaselineControls::appArmorProfile),
          Control.since(0, BaselineControls::capabilities).replacedFrom(22),
          Control.since(0, BaselineControls::hostNamespaces),
          Control.since(0, BaselineControls::hostPathVolumes).replacedFrom(0),
          Control.since(0, BaselineControls::hostPorts),
          Control.since(34, HandlerHosts::check),
          Control.since(0, BaselineControls::privileged),
          Control.since(0, BaselineControls::procMount)
              .changed(35, exceptWithUserNamespace(BaselineControls::procMount))
              .replacedFrom(35),
          Control.since(0, SeLinuxOptions.ORIGINAL)
              .changed(31, SeLinuxOptions.WITH_CONTAINER_ENGINE),
          Control.since(0, SeccompProfile::checkAnnotations)
              .changed(19, SeccompProfile::checkFields)
              .replacedFrom(19),
          Control.since(0, new Sysctls(0))
              .changed(27, new Sysctls(27))
              .changed(29, new Sysctls(29))
              .changed(32, new Sysctls(32))
              .changed(37, new Sysctls(37)),
          Control.since(0, BaselineControls::windowsHostProcess));

  private static final List<Control> RESTRICTED =
      List.of(
          Control.since(8, RestrictedControls::privilegeEscalation)
              .changed(25, exceptForWindows(RestrictedControls::privilegeEscalation)),
          Control.since(22, RestrictedControls::capabilities)
              .changed(25, exceptForWindows(RestrictedControls::capabilities)),
          Control.since(35, BaselineControls::procMount),
          Control.since(0, RestrictedControls::volumes),
          Control.since(0, RestrictedControls::runAsNonRoot)
              .changed(35, exceptWithUserNamespace(RestrictedControls::runAsNonRoot)),
          Control.since(23, RestrictedControls::runAsUser)
              .changed(35, exceptWithUserNamespace(RestrictedControls::runAsUser)),
          Control.since(19, SeccompProfile::require)
              .changed(25, exceptForWindows(SeccompProfile::require)));

  private static final List<List<Check>> BASELINE_CHECKS =
      IntStream.rangeClosed(0, NEWEST).mapToObj(minor -> checks(BASELINE.stream(), minor)).toList();

  private static final List<List<Check>> RESTRICTED_CHECKS =
      IntStream.rangeClosed(0, NEWEST).mapToObj(PodSecurityStandards::restrictedChecks).toList();

  private final int newest;

  /// @param served the version of the control plane. `latest` and later versions mean this one.
  PodSecurityStandards(KubernetesVersion served) {
    this.newest = Math.min(served.minor(), NEWEST);
  }

  /// Returns what a level forbids in a pod.
  List<Violation> violations(LevelVersion standard, PodTemplate pod) {
    int minor = (int) Math.min(standard.version().minor(), newest);
    List<Check> checks =
        switch (standard.level()) {
          case PRIVILEGED -> List.of();
          case BASELINE -> BASELINE_CHECKS.get(minor);
          case RESTRICTED -> RESTRICTED_CHECKS.get(minor);
        };
    return checks.stream().flatMap(check -> check.apply(pod).stream()).toList();
  }

  private static List<Check> restrictedChecks(int minor) {
    return checks(
        Stream.concat(
            BASELINE.stream().filter(control -> minor < control.replacedFrom()),
            RESTRICTED.stream()),
        minor);
  }

  private static List<Check> checks(Stream<Control> controls, int minor) {
    return controls.flatMap(control -> control.in(minor).stream()).toList();
  }
}
