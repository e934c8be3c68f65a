package io.binnacle.kinds.quota;

import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Evaluates Services: their count, and the number of load balancers and node ports.
final class ServiceEvaluator implements Evaluator {
  private static final String COUNT = ObjectCountEvaluator.countName("services");
  private static final String SERVICES = "services";
  private static final String NODE_PORTS = "services.nodeports";
  private static final String BALANCERS = "services.loadbalancers";

  @Override
  public SortedSet<String> matchingResources(Set<String> names) {
    SortedSet<String> matching = new TreeSet<>(Set.of(COUNT, SERVICES, NODE_PORTS, BALANCERS));
    matching.retainAll(names);
    return matching;
  }

  @Override
  public ResourceList usage(ObjectValue service) {
    String type = service.text("spec", "type").orElse("");
    boolean balancer = type.equals("LoadBalancer");
    long ports =
        switch (type) {
          case "NodePort" -> service.items("spec", "ports").size();
          case "LoadBalancer" ->
              allocatesNodePorts(service)
                  // The node ports may not be allocated yet, so all ports are counted.
                  ? service.items("spec", "ports").size()
                  : service.items("spec", "ports").stream()
                      .filter(ServiceEvaluator::hasNodePort)
                      .count();
          default -> 0;
        };
    return ResourceList.none()
        .with(COUNT, Quantity.of(1))
        .with(SERVICES, Quantity.of(1))
        .with(NODE_PORTS, Quantity.of(ports))
        .with(BALANCERS, Quantity.of(balancer ? 1 : 0));
  }

  private static boolean allocatesNodePorts(ObjectValue service) {
    return !service
        .at("spec", "allocateLoadBalancerNodePorts")
        .equals(Optional.<Value>of(BoolValue.FALSE));
  }

  private static boolean hasNodePort(Value port) {
    return port instanceof ObjectValue p && p.integer("nodePort").orElse(0L) != 0;
  }
}
