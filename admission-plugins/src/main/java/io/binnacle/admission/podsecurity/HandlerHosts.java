package io.binnacle.admission.podsecurity;

import static io.binnacle.admission.podsecurity.Violation.named;
import static io.binnacle.admission.podsecurity.Violation.plural;
import static io.binnacle.admission.podsecurity.Violation.quoted;

import io.binnacle.views.core.v1.Container;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The control of hosts in probes and lifecycle handlers: with a host other than the pod's own,
/// kubelets would send requests wherever the author of a pod wants. Pure.
final class HandlerHosts {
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

  private static Stream<String> hosts(Container container) {
    return Stream.concat(
            Stream.of(
                    container.livenessProbe(), container.readinessProbe(), container.startupProbe())
                .flatMap(probe -> Stream.of(probe.httpGet().host(), probe.tcpSocket().host())),
            Stream.of(container.lifecycle().postStart(), container.lifecycle().preStop())
                .flatMap(hook -> Stream.of(hook.httpGet().host(), hook.tcpSocket().host())))
        .filter(host -> !host.isEmpty());
  }
}
