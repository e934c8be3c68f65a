package io.binnacle.controllers.kubeadm;

import io.binnacle.controllers.common.manifest.Manifest;
import io.binnacle.controllers.common.manifest.Manifests;
import io.binnacle.controllers.common.manifest.RoleOwner;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Installs the enabled add-ons, and uninstalls the others.
///
/// The pod templates depend only on the image repository and the cluster's version. Servers may
/// differ in other settings, such as the default control plane endpoint, and a failover must not
/// replace pods.
public final class AddonController implements Controller, RoleOwner {
  private final List<Manifest> enabled;
  private final List<Manifest> disabled;
  private final RolloutOrder order;

  public AddonController(AddonSettings settings, KubernetesVersion version) {
    this.enabled = manifests(settings, version, /* isEnabled= */ true);
    this.disabled = manifests(settings, version, /* isEnabled= */ false);
    this.order = new RolloutOrder(enabled);
  }

  private static List<Manifest> manifests(
      AddonSettings settings, KubernetesVersion version, boolean isEnabled) {
    return Stream.of(Addon.values())
        .filter(addon -> addon.isEnabled(settings) == isEnabled)
        .flatMap(addon -> addon.manifests(settings, version).stream())
        .toList();
  }

  private List<Manifest> all() {
    return Stream.concat(enabled.stream(), disabled.stream()).toList();
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return Manifests.load(AddonController.class, "addon-controller-roles.yaml", Map.of());
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    all().forEach(manifest -> queue.add(manifest.key()));
  }

  @Override
  public List<Trigger> triggers() {
    return Stream.concat(Manifest.triggers(all()).stream(), Stream.of(RolloutOrder.trigger()))
        .toList();
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    for (Manifest manifest : enabled) {
      if (manifest.key().equals(key) && !order.mustWait(manifest, new TypedClient(client))) {
        manifest.apply(client);
      }
    }
    for (Manifest manifest : disabled) {
      if (manifest.key().equals(key)) {
        manifest.delete(client);
      }
    }
    return new Result.Done();
  }
}
