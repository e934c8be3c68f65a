package io.binnacle.cluster.migration;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What the objects of a cluster tell about the flags of its API server.
///
/// @param serviceRanges `--service-cluster-ip-range`; empty if they do not tell
/// @param issuers `--service-account-issuer`; empty if they do not tell
/// @param audiences `--api-audiences`; empty if they are the issuers
public record ClusterSettings(
    List<String> serviceRanges, List<String> issuers, List<String> audiences) {
  static final String SERVICE_CIDR_KEY = StorageKeys.ROOT + "servicecidrs/kubernetes";
  static final String KUBEADM_KEY = StorageKeys.ROOT + "configmaps/kube-system/kubeadm-config";

  public ClusterSettings {
    serviceRanges = List.copyOf(serviceRanges);
    issuers = List.copyOf(issuers);
    audiences = List.copyOf(audiences);
  }

  /// @param serviceCidr the object at [#SERVICE_CIDR_KEY], or an empty one
  /// @param configMap the object at [#KUBEADM_KEY], or an empty one
  static ClusterSettings of(ObjectValue serviceCidr, ObjectValue configMap) {
    ObjectValue kubeadm =
        configMap
            .text("data", "ClusterConfiguration")
            .flatMap(ClusterSettings::parse)
            .orElse(ObjectValue.empty());
    List<String> ranges = new ArrayList<>(serviceCidr.texts("spec", "cidrs"));
    if (ranges.isEmpty()) {
      kubeadm.text("networking", "serviceSubnet").ifPresent(ranges::add);
    }
    List<String> issuers = extraArguments(kubeadm, "service-account-issuer");
    if (issuers.isEmpty() && !kubeadm.isEmpty()) {
      String domain = kubeadm.text("networking", "dnsDomain").orElse("cluster.local");
      issuers = List.of("https://kubernetes.default.svc." + domain);
    }
    return new ClusterSettings(ranges, issuers, extraArguments(kubeadm, "api-audiences"));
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

  /// The arguments are a map up to kubeadm's `v1beta3`, and a list since.
  private static List<String> extraArguments(ObjectValue kubeadm, String name) {
    List<String> values = new ArrayList<>();
    kubeadm.text("apiServer", "extraArgs", name).ifPresent(values::add);
    for (ObjectValue argument : kubeadm.objects("apiServer", "extraArgs")) {
      if (argument.hasTextAt(name, "name")) {
        argument.text("value").ifPresent(values::add);
      }
    }
    return values;
  }
}
