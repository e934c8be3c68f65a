package io.binnacle.server;

import io.binnacle.manifests.ManifestLoader;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.spi.SpiException;

/// The step of startup that loads `--manifests`: after the server's own controllers have started,
/// which serve CRDs, and before those of plugins.
final class ManifestStartup {
  private static final String SERVICE_ACCOUNTS = "serviceaccount-controller";

  private ManifestStartup() {}

  static void run(ServerContext server, StorageComponents store, RequestComponents components)
      throws SpiException, InterruptedException {
    ManifestLoader.load(
        server.options().manifests(),
        new ManifestLoader.Target(
            server.catalog(),
            server.objects(),
            components::handleAsServer,
            store.backend(),
            server.options().controllers().includes(SERVICE_ACCOUNTS)));
  }
}
