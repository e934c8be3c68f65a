package io.binnacle.controllers.serviceaccount;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controllers of service accounts and their tokens.
public final class ServiceAccountPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("serviceaccount-controller", DefaultAccountController::new)
            .withAliases(List.of("serviceaccount"))
            .withServiceAccount("service-account-controller"),
        new TokenControllerFactory(),
        new ConfiguredControllerFactory<>(
            "legacy-serviceaccount-token-cleaner-controller",
            List.of("legacy-service-account-token-cleaner"),
            "legacy-service-account-token-cleaner",
            LegacyTokenCleaner.Settings.class,
            LegacyTokenCleaner::new));
  }
}
