package io.binnacle.admission.podsecurity;

import io.binnacle.views.core.v1.Sysctl;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The control of sysctls: pods may set those that concern neither other pods nor the node.
///
/// @param minor the minor version whose sysctls are allowed
record Sysctls(int minor) implements Check {
  /// The allowed sysctls, each with the first minor version that allows it.
  private static final Map<String, Integer> ALLOWED =
      Map.ofEntries(
          Map.entry("kernel.shm_rmid_forced", 0),
          Map.entry("net.ipv4.ip_local_port_range", 0),
          Map.entry("net.ipv4.tcp_syncookies", 0),
          Map.entry("net.ipv4.ping_group_range", 0),
          Map.entry("net.ipv4.ip_unprivileged_port_start", 0),
          Map.entry("net.ipv4.ip_local_reserved_ports", 27),
          Map.entry("net.ipv4.tcp_keepalive_time", 29),
          Map.entry("net.ipv4.tcp_fin_timeout", 29),
          Map.entry("net.ipv4.tcp_keepalive_intvl", 29),
          Map.entry("net.ipv4.tcp_keepalive_probes", 29),
          Map.entry("net.ipv4.tcp_rmem", 32),
          Map.entry("net.ipv4.tcp_wmem", 32),
          Map.entry("net.ipv4.tcp_notsent_lowat", 37),
          Map.entry("net.ipv4.tcp_slow_start_after_idle", 37));

  @Override
  public Optional<Violation> apply(PodTemplate pod) {
    List<String> forbidden =
        pod.spec().securityContext().sysctls().stream()
            .map(Sysctl::name)
            .filter(name -> ALLOWED.getOrDefault(name, Integer.MAX_VALUE) > minor)
            .toList();
    return Violation.unlessEmpty(
        forbidden, "forbidden sysctls", () -> String.join(", ", forbidden));
  }
}
