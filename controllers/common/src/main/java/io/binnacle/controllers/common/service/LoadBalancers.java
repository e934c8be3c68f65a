package io.binnacle.controllers.common.service;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.LoadBalancerIngress;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.util.List;

/// The writes to the load balancers of Services.
public final class LoadBalancers {
  /// A cloud's controller removes it when it has deleted the load balancer.
  public static final String FINALIZER = "service.kubernetes.io/load-balancer-cleanup";

  private LoadBalancers() {}

  public static List<String> addresses(Service service) {
    return service.status().loadBalancer().ingress().stream()
        .map(LoadBalancerIngress::ip)
        .filter(ip -> !ip.isEmpty())
        .toList();
  }

  /// Writes the finalizers and addresses of a Service through its subresource `status`, since
  /// controllers are not authorized to change the Service itself.
  public static void patch(Service service, List<String> addresses, TypedClient client)
      throws SpiException {
    List<Value> ingress =
        addresses.stream().<Value>map(ip -> new LoadBalancerIngress().withIp(ip).json()).toList();
    var preconditions =
        new ObjectMeta()
            .withUid(service.uid())
            .withResourceVersion(service.metadata().resourceVersion());
    // Setters would omit the empty lists that clear these fields.
    ObjectValue change =
        ObjectValue.of("metadata", preconditions.json())
            .withAt(service.metadata().finalizers().json(), "metadata", "finalizers")
            .withAt(new ListValue(ingress), "status", "loadBalancer", "ingress");
    client.patch(service, "status", Patch.merge(change));
  }
}
