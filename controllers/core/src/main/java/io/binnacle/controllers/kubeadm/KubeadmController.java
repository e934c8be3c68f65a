package io.binnacle.controllers.kubeadm;

import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.common.manifest.Manifest;
import io.binnacle.controllers.common.manifest.Manifests;
import io.binnacle.controllers.common.manifest.RoleOwner;
import io.binnacle.files.TextFile;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Maintains the ConfigMaps and RBAC objects that `kubeadm join` expects.
public final class KubeadmController extends QueueingController implements RoleOwner {
  private static final ObjectKey CLUSTER_INFO = new ObjectKey("kube-public", "cluster-info");

  /// The bindings that enable the automatic approval of client certificates. Administrators delete
  /// or edit them to disable it, so they are written only while a cluster is first set up.
  private static final Set<ObjectKey> APPROVAL_BINDINGS =
      Set.of(
          new ObjectKey("", "kubeadm:node-autoapprove-bootstrap"),
          new ObjectKey("", "kubeadm:node-autoapprove-certificate-rotation"));

  private final ClusterConfiguration cluster;
  private final List<Manifest> approvalBindings;
  private final List<Manifest> manifests;

  private volatile String caBundle = "";

  private KubeadmController(KubeadmSettings settings, KubernetesVersion version) {
    List<Manifest> all = JoinManifests.of(settings, version);
    this.cluster = settings.cluster();
    this.approvalBindings =
        all.stream().filter(each -> APPROVAL_BINDINGS.contains(each.key())).toList();
    this.manifests = all.stream().filter(each -> !approvalBindings.contains(each)).toList();
  }

  /// Takes the CA bundle from its file, never from a published copy, which users may be able to
  /// edit.
  public static KubeadmController of(KubeadmSettings settings, PluginContext context)
      throws SpiException {
    KubeadmController controller =
        new KubeadmController(settings, context.kubernetesFeatures().version());
    Path file = settings.rootCaFile().orElse(context.serverKeys().resolve("ca.crt"));
    context.watchFiles(List.of(file), () -> controller.loadCaBundle(file));
    return controller;
  }

  private String loadCaBundle(Path file) throws SpiException {
    caBundle = TextFile.read(file);
    queue.add(CLUSTER_INFO);
    return caBundle;
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return Manifests.load(KubeadmController.class, "kubeadm-controller-roles.yaml", Map.of());
  }

  @Override
  protected List<ObjectKey> initialKeys() {
    return Stream.concat(Stream.of(CLUSTER_INFO), manifests.stream().map(Manifest::key)).toList();
  }

  @Override
  public List<Trigger> triggers() {
    return Manifest.triggers(Stream.concat(manifests.stream(), Stream.of(clusterInfo())).toList());
  }

  private Manifest clusterInfo() {
    return JoinManifests.clusterInfo(cluster, caBundle);
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    if (key.equals(CLUSTER_INFO)) {
      clusterInfo().apply(client.untyped());
      return new Result.Done();
    }
    // Before all other objects, so that a setup that is interrupted still creates them.
    if (!isSetUp(client.untyped())) {
      for (Manifest binding : approvalBindings) {
        binding.apply(client.untyped());
      }
    }
    for (Manifest manifest : manifests) {
      if (manifest.key().equals(key)) {
        manifest.apply(client.untyped());
      }
    }
    return new Result.Done();
  }

  /// Whether this controller or kubeadm has created any of the other RBAC objects. ConfigMaps do
  /// not count, since administrators may provide their own in advance.
  private boolean isSetUp(ControllerClient client) throws SpiException {
    for (Manifest manifest : manifests) {
      if (manifest.key().name().startsWith("kubeadm:") && manifest.exists(client)) {
        return true;
      }
    }
    return false;
  }
}
