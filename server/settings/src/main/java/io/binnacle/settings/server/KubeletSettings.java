package io.binnacle.settings.server;

import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.options.KubeletOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.util.Optional;

/// Reads from the configuration the options for connections to kubelets.
final class KubeletSettings {
  private KubeletSettings() {}

  /// @throws ConfigurationException naming the setting that is missing
  static KubeletOptions of(Configuration configuration) throws ConfigurationException {
    return new KubeletOptions(
        configuration.get(Setting.KUBELET_PREFERRED_ADDRESS_TYPES),
        configuration.path(Setting.KUBELET_CERTIFICATE_AUTHORITY),
        RealNodeSettings.kubeletsHaveClusterCertificates(configuration),
        clientCertificate(configuration));
  }

  private static Optional<KubeletOptions.Client> clientCertificate(Configuration configuration)
      throws ConfigurationException {
    return CertificateSettings.pair(
            configuration, Setting.KUBELET_CLIENT_CERTIFICATE, Setting.KUBELET_CLIENT_KEY)
        .map(files -> new KubeletOptions.Client(files.certificate(), files.key()));
  }
}
