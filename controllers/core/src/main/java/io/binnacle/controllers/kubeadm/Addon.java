package io.binnacle.controllers.kubeadm;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.patch.MergePatch;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.manifest.Manifest;
import io.binnacle.controllers.common.manifest.Manifests;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The add-ons that `kubeadm init` installs.
enum Addon {
  KUBE_PROXY("kube-proxy"),
  COREDNS("coredns");

  private final String settingName;

  Addon(String settingName) {
    this.settingName = settingName;
  }

  /// @throws IllegalArgumentException if no add-on has the name
  static void requireKnown(String name) {
    List<String> known = Stream.of(values()).map(addon -> addon.settingName).toList();
    if (!known.contains(name)) {
      throw new IllegalArgumentException(
          "addons has the unknown add-on \"" + name + "\"; use " + String.join(" or ", known));
    }
  }

  boolean isEnabled(AddonSettings settings) {
    return settings.addons().contains(settingName);
  }

  List<Manifest> manifests(AddonSettings settings, KubernetesVersion version) {
    Map<String, String> variables =
        switch (this) {
          case KUBE_PROXY -> kubeProxyVariables(settings, version);
          case COREDNS -> coreDnsVariables(settings, version);
        };
    return Manifest.load(Addon.class, settingName + ".yaml", variables);
  }

  private static Map<String, String> kubeProxyVariables(
      AddonSettings settings, KubernetesVersion version) {
    ClusterConfiguration cluster = settings.cluster();
    ObjectValue kubeconfig =
        Manifests.loadOne(
            Addon.class, "kube-proxy-kubeconfig.yaml", Map.of("server", cluster.serverUrl()));
    ObjectValue defaults =
        Manifests.loadOne(
            Addon.class,
            "kube-proxy-configuration.yaml",
            Map.of(
                "bindAddress",
                cluster.dnsAddress().isIpv4() ? "0.0.0.0" : "::",
                "podSubnet",
                cluster.podSubnet()));
    if (VersionChange.KUBE_PROXY_NEEDS_MODE.isIn(version)) {
      defaults = defaults.with("mode", Value.of("iptables"));
    }
    ObjectValue configuration =
        MergePatch.apply(defaults, settings.kubeProxy().orElse(ObjectValue.empty()));
    return Map.of(
        "image", cluster.kubeProxyImage(version),
        "kubeconfig", YamlWriter.text(kubeconfig),
        "configuration", YamlWriter.text(configuration));
  }

  private static Map<String, String> coreDnsVariables(
      AddonSettings settings, KubernetesVersion version) {
    ClusterConfiguration cluster = settings.cluster();
    return Map.of(
        "image", cluster.coreDnsImage(version),
        "dnsAddress", cluster.dnsAddress().toString(),
        "corefile", settings.corefile().orElseGet(() -> JarResource.text(Addon.class, "Corefile")));
  }
}
