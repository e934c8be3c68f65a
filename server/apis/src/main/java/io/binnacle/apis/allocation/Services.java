package io.binnacle.apis.allocation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Reads fields of Services. Pure.
public final class Services {
  /// The values of the internal and external traffic policy, in the order in which messages list
  /// them.
  public static final List<String> TRAFFIC_POLICIES = List.of("Cluster", "Local");

  private Services() {}

  public static String type(ObjectValue service) {
    return service.text("spec", "type").filter(t -> !t.isEmpty()).orElse("ClusterIP");
  }

  public static boolean isExternalName(ObjectValue service) {
    return type(service).equals("ExternalName");
  }

  public static boolean isLoadBalancer(ObjectValue service) {
    return type(service).equals("LoadBalancer");
  }

  public static boolean isHeadless(ObjectValue service) {
    return service.text("spec", "clusterIP").orElse("").equals("None");
  }

  /// Whether the type of the Service allows node ports, even if the server allocates none.
  public static boolean mayHaveNodePorts(ObjectValue service) {
    return type(service).equals("NodePort") || isLoadBalancer(service);
  }

  /// Whether the server gives a node port to each port that lacks one.
  public static boolean needsNodePort(ObjectValue service) {
    return type(service).equals("NodePort")
        || (isLoadBalancer(service)
            && !service
                .at("spec", "allocateLoadBalancerNodePorts")
                .equals(Optional.of(BoolValue.FALSE)));
  }

  public static boolean needsHealthCheckPort(ObjectValue service) {
    return isLoadBalancer(service)
        && service.text("spec", "externalTrafficPolicy").orElse("").equals("Local");
  }

  /// Whether the Service gets traffic from outside the cluster.
  public static boolean isExternallyAccessible(ObjectValue service) {
    return mayHaveNodePorts(service)
        || (type(service).equals("ClusterIP") && !service.items("spec", "externalIPs").isEmpty());
  }

  public static List<String> families(ObjectValue service) {
    return service.texts("spec", "ipFamilies");
  }

  public static List<String> clusterIps(ObjectValue service) {
    return service.texts("spec", "clusterIPs");
  }

  /// Formats a list of strings as Go prints it in messages.
  public static String goList(List<String> texts) {
    return texts.stream().map(FieldError::quote).collect(Collectors.joining(",", "[", "]"));
  }
}
