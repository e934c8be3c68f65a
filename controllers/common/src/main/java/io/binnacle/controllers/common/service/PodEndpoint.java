package io.binnacle.controllers.common.service;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.controllers.common.IpText;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.IntOrString;
import io.binnacle.views.core.v1.ContainerPort;
import io.binnacle.views.core.v1.ObjectReference;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodIP;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.core.v1.ServicePort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A pod as an endpoint of a Service that selects it.
public final class PodEndpoint {
  private final Service service;
  private final Pod pod;

  /// The pod's ports by `NAME/PROTOCOL`.
  private final Lazy<Map<String, ContainerPort>> ports;

  public PodEndpoint(Service service, Pod pod) {
    this.service = service;
    this.pod = pod;
    this.ports = new Lazy<>(() -> portsOf(pod));
  }

  private static Map<String, ContainerPort> portsOf(Pod pod) {
    return HashTables.firstBy(
        Pods.containersAndSidecars(pod).stream()
            .flatMap(container -> container.ports().stream())
            .toList(),
        port -> port.name() + "/" + port.protocol());
  }

  public Service service() {
    return service;
  }

  public Pod pod() {
    return pod;
  }

  /// Returns the addresses of one family.
  public List<String> addresses(boolean ipv6) {
    List<String> addresses = new ArrayList<>(1);
    for (PodIP each : pod.status().podIPs()) {
      if (each.ip().contains(":") == ipv6) {
        addresses.add(IpText.canonical(each.ip()));
      }
    }
    return addresses;
  }

  /// Returns the name that the pod has in the DNS below the Service; empty if it has none.
  public Optional<String> hostname() {
    return Optional.of(pod.spec().hostname())
        .filter(name -> !name.isEmpty() && pod.spec().subdomain().equals(service.name()));
  }

  public Optional<String> nodeName() {
    return Optional.of(pod.spec().nodeName()).filter(name -> !name.isEmpty());
  }

  /// Returns the port of the pod to which a port of the Service forwards.
  ///
  /// @return empty if no container has a port with the name that the Service refers to
  public Optional<Integer> targetPort(ServicePort servicePort) {
    return switch (servicePort.targetPort()) {
      case IntOrString.Int(int number) -> Optional.of(number);
      case IntOrString.Text(String name) -> namedPort(name, servicePort.protocol());
    };
  }

  private Optional<Integer> namedPort(String name, String protocol) {
    return Optional.ofNullable(ports.get().get(name + "/" + protocol))
        .map(ContainerPort::containerPort);
  }

  /// Returns the reference from the endpoint to the pod.
  public ObjectReference reference() {
    return new ObjectReference()
        .withKind("Pod")
        .withNamespace(pod.namespace())
        .withName(pod.name())
        .withUid(pod.uid());
  }
}
