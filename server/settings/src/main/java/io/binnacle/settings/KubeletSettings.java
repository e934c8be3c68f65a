package io.binnacle.settings;

import static io.binnacle.settings.Setting.flag;
import static io.binnacle.settings.SettingType.FILE;
import static io.binnacle.settings.SettingType.OFF;
import static io.binnacle.settings.SettingType.list;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.server.options.KubeletOptions;
import java.nio.file.Path;
import java.util.List;

/// The settings of connections to kubelets.
public final class KubeletSettings {
  final Setting<List<String>> preferredAddressTypes =
      flag(
              Topic.KUBELETS,
              "kubelet-preferred-address-types",
              list("TYPES").orElse("Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP"))
          .checking(types -> !types.isEmpty(), "must specify at least one address type")
          .help("Node address types for connecting to kubelets, in order of preference.");
  public final Setting<Path> certificateAuthority =
      flag(Topic.KUBELETS, "kubelet-certificate-authority", FILE)
          .help("CA bundle for kubelet serving certificates. Defaults to the cluster CA.");
  public final Setting<Boolean> insecureTls =
      flag(Topic.KUBELETS, "kubelet-insecure-tls", OFF)
          .help(
              "Do not verify kubelet serving certificates, for kubelets that sign their own. Any"
                  + " host on the path can then intercept logs and exec sessions. Has no effect"
                  + " with --kubelet-certificate-authority.");
  public final Setting<Path> clientCertificate =
      flag(Topic.KUBELETS, "kubelet-client-certificate", FILE)
          .help(
              "Client certificate for connecting to kubelets. Defaults to"
                  + " pki/apiserver-kubelet-client.crt in the data directory, which the cluster CA"
                  + " issues.");
  public final Setting<Path> clientKey =
      flag(Topic.KUBELETS, "kubelet-client-key", FILE)
          .help("Private key for --kubelet-client-certificate.");

  KubeletSettings() {}

  /// @throws ConfigurationException naming the setting that is missing
  public KubeletOptions read(Configuration configuration) throws ConfigurationException {
    return new KubeletOptions(
        configuration.get(preferredAddressTypes),
        configuration.path(certificateAuthority),
        configuration.isTrue(insecureTls) && configuration.path(certificateAuthority).isEmpty(),
        configuration.keyPair(clientCertificate, clientKey));
  }
}
