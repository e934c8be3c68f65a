package io.binnacle.kinds.localprocess;

import io.binnacle.kinds.pod.Pods;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.Pod;
import java.util.List;
import java.util.Optional;

/// Which container a local process replaces, and how the server reaches the process.
///
/// @param container its name; empty for the pod's default container
/// @param caPem a CA that the server also trusts for these ports
/// @param suppliedVolumes the volumes whose Secret the process does not wait for
public record ProcessSpec(
    WorkloadRef workload,
    String container,
    List<PortMapping> ports,
    String caPem,
    List<String> suppliedVolumes) {
  private static final String DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

  /// Leads from a port of the pod to a port of 127.0.0.1. No other host can be expressed.
  public record PortMapping(int pod, int local) {
    public PortMapping {
      LocalPort.requirePort(pod);
      LocalPort.requirePort(local);
    }
  }

  public ProcessSpec {
    ports = List.copyOf(ports);
    suppliedVolumes = List.copyOf(suppliedVolumes);
  }

  /// Returns the container that the process replaces; empty for the pods of other workloads.
  public Optional<Container> containerIn(Pod pod) {
    if (!workload.owns(pod)) {
      return Optional.empty();
    }
    return container.isEmpty()
        ? pod.annotation(DEFAULT_CONTAINER)
            .flatMap(name -> find(pod, name))
            .or(() -> pod.spec().containers().stream().findFirst())
        : find(pod, container);
  }

  private static Optional<Container> find(Pod pod, String name) {
    return Pods.containersAndSidecars(pod).stream()
        .filter(each -> each.name().equals(name))
        .findFirst();
  }

  public Optional<LocalPort> port(int podPort) {
    return ports.stream()
        .filter(mapping -> mapping.pod() == podPort)
        .map(mapping -> new LocalPort(mapping.local(), caPem))
        .findFirst();
  }
}
