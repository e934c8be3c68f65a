package io.binnacle.controllers.hollownode.ingress;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.controllers.manifest.Manifests;
import io.binnacle.controllers.manifest.RoleOwner;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.controllers.pod.RealNodes;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives an address to each Ingress that has none, whatever its class is: an ingress controller
/// that is installed on hollow nodes does not run. Does nothing while the cluster has a real node,
/// on which one can run.
public final class HollowIngressController implements Controller, RoleOwner {
  static final GroupVersionResource INGRESSES =
      new GroupVersionResource("networking.k8s.io", "v1", "ingresses");
  private static final String[] ADDRESSES = {"status", "loadBalancer", "ingress"};

  private final ListValue addresses;
  private final Informer ingresses;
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
    this.addresses = ListValue.of(ObjectValue.of("ip", Value.of(address.toString())));
    this.ingresses = context.informer(INGRESSES);
    this.realNodes = new RealNodes(context.informer(Nodes.RESOURCE));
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
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(INGRESSES, (_, after) -> after.map(ObjectMeta::key).stream().toList()),
        new ChangeTrigger(Nodes.RESOURCE, this::affectedByNode));
  }

  private List<ObjectKey> affectedByNode(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return after.isEmpty() && before.filter(RealNodes::isReal).isPresent()
        ? ingresses.list("").stream().map(ObjectMeta::key).toList()
        : List.of();
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> waiting =
        ingresses
            .get(key)
            .filter(ingress -> ingress.items(ADDRESSES).isEmpty())
            .filter(ingress -> !ObjectMeta.isBeingDeleted(ingress));
    if (waiting.isPresent() && realNodes.any().isEmpty()) {
      var _ = client.update(INGRESSES, "status", waiting.get().withAt(addresses, ADDRESSES));
    }
    return new Result.Done();
  }
}
