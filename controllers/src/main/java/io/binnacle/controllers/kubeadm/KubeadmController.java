package io.binnacle.controllers.kubeadm;

import io.binnacle.controllers.manifest.Manifest;
import io.binnacle.controllers.manifest.Manifests;
import io.binnacle.controllers.manifest.RoleOwner;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Maintains the ConfigMaps and RBAC objects that `kubeadm join` expects.
final class KubeadmController implements Controller, RoleOwner {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");
  private static final ObjectKey CLUSTER_INFO = new ObjectKey("kube-public", "cluster-info");

  /// The source of the CA bundle, so that nodes trust what pods trust, also during a CA rotation.
  private static final ObjectKey ROOT_CA = new ObjectKey("kube-system", "kube-root-ca.crt");

  private final ClusterConfiguration cluster;
  private final List<Manifest> manifests;
  private final Informer configMaps;

  KubeadmController(KubeadmSettings settings, PluginContext context) {
    this.cluster = settings.cluster();
    this.manifests = JoinManifests.of(settings);
    this.configMaps = context.informer(CONFIG_MAPS);
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return Manifests.load(KubeadmController.class, "kubeadm-controller-roles.yaml", Map.of());
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    manifests.forEach(manifest -> queue.add(manifest.key()));
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    Trigger clusterInfo =
        new Trigger(
            CONFIG_MAPS,
            configMap -> {
              ObjectKey key = ObjectMeta.key(configMap);
              return key.equals(ROOT_CA) || key.equals(CLUSTER_INFO)
                  ? List.of(CLUSTER_INFO)
                  : List.of();
            });
    return Stream.concat(
            Manifest.triggers(manifests).stream(), Stream.of(ChangeTrigger.of(clusterInfo)))
        .toList();
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    if (key.equals(CLUSTER_INFO)) {
      Optional<String> caBundle =
          configMaps.get(ROOT_CA).flatMap(configMap -> configMap.text("data", "ca.crt"));
      if (caBundle.isPresent()) {
        JoinManifests.clusterInfo(cluster, caBundle.get()).apply(client);
      }
    }
    for (Manifest manifest : manifests) {
      if (manifest.key().equals(key)) {
        manifest.apply(client);
      }
    }
    return new Result.Done();
  }
}
