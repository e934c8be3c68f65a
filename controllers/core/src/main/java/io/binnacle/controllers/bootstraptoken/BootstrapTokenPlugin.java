package io.binnacle.controllers.bootstraptoken;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.controllers.meta.OffByDefault;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controllers of bootstrap tokens.
public final class BootstrapTokenPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new OffByDefault<>(
            KubeControllerFactory.of("bootstrap-signer-controller", BootstrapSigner::new)
                .withAliases(List.of("bootstrapsigner"))
                .withServiceAccount("bootstrap-signer")),
        new OffByDefault<>(
            KubeControllerFactory.of("token-cleaner-controller", TokenCleaner::new)
                .withAliases(List.of("tokencleaner"))
                .withServiceAccount("token-cleaner")));
  }
}
