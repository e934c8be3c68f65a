package io.binnacle.kinds.localprocess;

import io.binnacle.views.IntOrString;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.ContainerPort;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Service;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the ports of a pod that Services and probes refer to.
public final class PodPorts {
  private PodPorts() {}

  /// Whether a Service of the pod's namespace selects the pod.
  public static boolean selects(Service service, Pod pod) {
    Map<String, String> selector = service.spec().selector();
    return !selector.isEmpty()
        && !service.spec().type().equals("ExternalName")
        && selector.keySet().stream()
            .allMatch(key -> pod.label(key).equals(service.spec().selector().find(key)));
  }

  /// Returns the number of a port; empty if no container has a port with its name.
  public static Optional<Integer> number(IntOrString port, List<Container> containers) {
    return switch (port) {
      case IntOrString.Int(int number) -> Optional.of(number);
      case IntOrString.Text(String name) ->
          containers.stream()
              .flatMap(container -> container.ports().stream())
              .filter(each -> each.name().equals(name))
              .map(ContainerPort::containerPort)
              .findFirst();
    };
  }
}
