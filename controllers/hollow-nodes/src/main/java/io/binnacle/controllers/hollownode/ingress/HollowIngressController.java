package io.binnacle.controllers.hollownode.ingress;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.controllers.common.manifest.Manifests;
import io.binnacle.controllers.common.manifest.RoleOwner;
import io.binnacle.controllers.common.node.RealNodes;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.networking.v1.Ingress;
import io.binnacle.views.networking.v1.IngressLoadBalancerIngress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives an address to each Ingress that has none, whatever its class is: an ingress controller
/// that is installed on hollow nodes does not run. Does nothing while the cluster has a real node,
/// on which one can run.
public final class HollowIngressController implements TypedController, RoleOwner {

  private final List<IngressLoadBalancerIngress> addresses;
  private final TypedInformer<Ingress> ingresses;
  private final RealNodes realNodes;

  /// The settings of the controller.
  ///
  /// @param address the IP address of all Ingresses. The default is reserved for documentation, so
  ///   no traffic reaches a real network
  public record Settings(@Default("198.51.100.1") String address) {}

  public HollowIngressController(Settings settings, PluginContext context) throws SpiException {
    IpAddress address =
        IpAddress.parse(settings.address())
            .orElseThrow(
                () ->
                    SpiException.misconfigured(
                        "address must be an IP address such as 198.51.100.1, not "
                            + settings.address()));
    this.addresses = List.of(new IngressLoadBalancerIngress().withIp(address.toString()));
    this.ingresses = TypedInformer.of(context, Ingress.TYPE);
    this.realNodes = new RealNodes(TypedInformer.of(context, Node.TYPE));
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return Manifests.load(HollowIngressController.class, "roles.yaml", Map.of());
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(Ingress.TYPE, (_, after) -> after.map(Ingress::key).stream().toList()),
        Triggers.onChange(Node.TYPE, this::affectedByNode));
  }

  private List<ObjectKey> affectedByNode(Optional<Node> before, Optional<Node> after) {
    return after.isEmpty() && before.filter(HollowNodes::hasRealKubelet).isPresent()
        ? ingresses.list().stream().map(Ingress::key).toList()
        : List.of();
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<Ingress> waiting =
        ingresses
            .get(key)
            .filter(ingress -> ingress.status().loadBalancer().ingress().isEmpty())
            .filter(ingress -> !ingress.isBeingDeleted());
    if (waiting.isPresent() && realNodes.any().isEmpty()) {
      client.updateStatus(
          waiting
              .get()
              .withStatus(
                  status -> status.withLoadBalancer(balancer -> balancer.withIngress(addresses))));
    }
    return new Result.Done();
  }
}
