package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.podsecurity.Violation.named;
import static io.binnacle.admission.podsecurity.Violation.plural;
import static io.binnacle.admission.podsecurity.Violation.quoted;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The control of hosts in probes and lifecycle handlers: with a host other than the pod's own,
/// kubelets would send requests wherever the author of a pod wants. Pure.
final class HandlerHosts {
  private static final String[][] HANDLERS = {
    {"livenessProbe"},
    {"readinessProbe"},
    {"startupProbe"},
    {"lifecycle", "postStart"},
    {"lifecycle", "preStop"}
  };

  private HandlerHosts() {}

  static Optional<Violation> check(PodTemplate pod) {
    Set<String> containers =
        BaselineControls.sorted(
            pod.containersWith(container -> hosts(container).findAny().isPresent()).stream());
    return Violation.unlessEmpty(
        containers,
        "probe or lifecycle host",
        () -> {
          Set<String> hosts =
              BaselineControls.sorted(pod.containers().stream().flatMap(HandlerHosts::hosts));
          return named("container", containers)
              + plural(containers.size(), " uses ", " use ")
              + plural(hosts.size(), "probe or lifecycle host ", "probe or lifecycle hosts ")
              + quoted(hosts);
        });
  }

  private static Stream<String> hosts(ObjectValue container) {
    return Stream.of(HANDLERS)
        .flatMap(path -> container.object(path).stream())
        .flatMap(
            handler ->
                Stream.concat(
                    handler.text("httpGet", "host").stream(),
                    handler.text("tcpSocket", "host").stream()))
        .filter(host -> !host.isEmpty());
  }
}
