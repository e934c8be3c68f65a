package io.binnacle.controllers.certificateauthority;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that publishes the certificates of the server's authority.
public final class RootCertificatePlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            "root-ca-certificate-publisher-controller",
            List.of("root-ca-cert-publisher"),
            "root-ca-cert-publisher",
            RootCaPublisher.Settings.class,
            RootCaPublisher::of));
  }
}
