package io.binnacle.controllers.kubeadm;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.apimachinery.patch.MergePatch;
import io.binnacle.controllers.common.manifest.Manifest;
import io.binnacle.controllers.common.manifest.Manifests;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// The objects that `kubeadm join` expects in a cluster.
final class JoinManifests {
  private JoinManifests() {}

  /// Returns the objects that depend only on the settings and the version.
  static List<Manifest> of(KubeadmSettings settings, KubernetesVersion version) {
    ClusterConfiguration cluster = settings.cluster();
    ObjectValue kubelet =
        MergePatch.apply(
            load(
                "kubelet-configuration.yaml",
                Map.of("dnsAddress", cluster.dnsAddress().toString())),
            settings.kubelet().orElse(ObjectValue.empty()));
    ObjectValue kubeadm =
        load(
            "cluster-configuration.yaml",
            Map.of(
                "version", version.tag(),
                "endpoint", cluster.endpoint(),
                "imageRepository", cluster.imageRepository(),
                "dnsDomain", kubelet.text("clusterDomain").orElse(""),
                "podSubnet", cluster.podSubnet(),
                "serviceSubnet", cluster.serviceSubnet()));
    return Manifest.load(
        JoinManifests.class,
        "join.yaml",
        Map.of("kubeadm", YamlWriter.text(kubeadm), "kubelet", YamlWriter.text(kubelet)));
  }

  /// Returns the ConfigMap `cluster-info`, without the signatures that the bootstrap signer adds.
  ///
  /// @param caBundle the CA certificates as PEM
  static Manifest clusterInfo(ClusterConfiguration cluster, String caBundle) {
    String encoded = Base64.getEncoder().encodeToString(caBundle.getBytes(StandardCharsets.UTF_8));
    ObjectValue kubeconfig =
        load(
            "cluster-info-kubeconfig.yaml",
            Map.of("server", cluster.serverUrl(), "caBundle", encoded));
    return new Manifest(
        load("cluster-info.yaml", Map.of("kubeconfig", YamlWriter.text(kubeconfig))));
  }

  private static ObjectValue load(String file, Map<String, String> variables) {
    return Manifests.loadOne(JoinManifests.class, file, variables);
  }
}
