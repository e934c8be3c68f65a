package io.binnacle.cli;

import io.binnacle.embeddedserver.envtest.HostedApiServer;
import io.binnacle.embeddedserver.envtest.flags.ApiServerFlags;
import io.binnacle.embeddedserver.envtest.flags.EtcdFlags;
import io.binnacle.embeddedserver.envtest.flags.KnownFlags;
import io.binnacle.embeddedserver.envtest.flags.ParsedFlags;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Precedes the training run of ephemeral servers. It starts a server as envtest does.
final class EnvtestAotTraining {
  /// Only parsed: nothing listens there or connects to it.
  private static final String ETCD = "http://127.0.0.1:2379";

  private EnvtestAotTraining() {}

  /// @param directory has no plugins
  static void run(Path directory) throws SpiException {
    EtcdFlags.parse(List.of("--listen-client-urls=" + ETCD));
    List<String> flags = List.of("--etcd-servers=" + ETCD, "--authorization-mode=RBAC");
    ApiServerFlags.translate(
        ParsedFlags.parse(KnownFlags.ofApiServer(), flags), Map.of(), directory);
    HostedApiServer.warmUp(directory);
  }
}
