package io.binnacle.cluster.migration;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the objects of a cluster tell about the flags of its programs.
///
/// @param serviceRanges those of the ServiceCIDR `kubernetes`; empty if there is none
/// @param kubeadm kubeadm's ClusterConfiguration; empty if there is none
/// @param publishedCas the CAs of the servers and of their clients, as PEM; empty if unknown
public record ClusterSettings(
    List<String> serviceRanges, ObjectValue kubeadm, String publishedCas) {
  /// The ConfigMaps in which kube-apiserver and kube-controller-manager publish CAs, with the key.
  static final Map<String, String> CA_KEYS =
      Map.of(
          StorageKeys.ROOT + "configmaps/kube-system/extension-apiserver-authentication",
              "client-ca-file",
          StorageKeys.ROOT + "configmaps/kube-system/kube-root-ca.crt", "ca.crt");

  static final String SERVICE_CIDR_KEY = StorageKeys.ROOT + "servicecidrs/kubernetes";
  static final String KUBEADM_KEY = StorageKeys.ROOT + "configmaps/kube-system/kubeadm-config";

  public ClusterSettings {
    serviceRanges = List.copyOf(serviceRanges);
  }

  /// Whether the flags depend on an entry of etcd.
  public static boolean areIn(Entry entry) {
    return List.of(SERVICE_CIDR_KEY, KUBEADM_KEY).contains(entry.key().utf8());
  }

  /// @param serviceCidr the object at [#SERVICE_CIDR_KEY], or an empty one
  /// @param configMap the object at [#KUBEADM_KEY], or an empty one
  static ClusterSettings of(ObjectValue serviceCidr, ObjectValue configMap, String publishedCas) {
    return new ClusterSettings(
        serviceCidr.texts("spec", "cidrs"),
        configMap
            .text("data", "ClusterConfiguration")
            .flatMap(ClusterSettings::parse)
            .orElse(ObjectValue.empty()),
        publishedCas);
  }

  private static Optional<ObjectValue> parse(String yaml) {
    try {
      return YamlReader.parse(yaml.getBytes(StandardCharsets.UTF_8)).value()
              instanceof ObjectValue object
          ? Optional.of(object)
          : Optional.empty();
    } catch (MalformedException e) {
      return Optional.empty(); // The operator is told that the settings are unknown.
    }
  }
}
