package io.binnacle.cli.command.server;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.BinnacleServer;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs `dev --watch-plugins`: one server after another in this process, each until its plugins
/// change.
final class RestartLoop {
  private static final Logger LOG = LoggerFactory.getLogger(RestartLoop.class);

  private final ServerStarter starter;
  private final Shutdown shutdown;
  private final PluginChanges changes;

  /// Has the port of the first server once that is ready.
  private CommandCall call;

  private boolean hasBeenReady;

  /// Stops the current server after a change; empty until that server is ready.
  private Optional<Thread> watcher = Optional.empty();

  private RestartLoop(CommandCall call, ServerStarter starter, Shutdown shutdown)
      throws SpiException {
    this.call = call;
    this.starter = starter;
    this.shutdown = shutdown;
    this.changes = new PluginChanges(call);
  }

  /// Runs servers until a signal.
  ///
  /// @throws SpiException if the first one cannot start
  static int run(CommandCall call, ServerStarter starter)
      throws SpiException, InterruptedException {
    try (Shutdown shutdown = Shutdown.onSignal()) {
      if (!ServerRun.needsTemporaryDirectory(call.configuration())) {
        return new RestartLoop(call, starter, shutdown).loop();
      }
      // Each server deletes its directory. The private parent keeps the path of the kubeconfig from
      // other users meanwhile.
      Path parent = ServerRun.createTemporaryDirectory();
      try {
        Configuration fixed =
            call.configuration().withFlag(Setting.DATA_DIR, parent.resolve("data").toString());
        return new RestartLoop(call.with(fixed), starter, shutdown).loop();
      } finally {
        boolean _ = parent.toFile().delete();
      }
    }
  }

  private int loop() throws SpiException, InterruptedException {
    while (!shutdown.isSignaled()) {
      watcher = Optional.empty();
      runServer();
      if (watcher.isPresent()) {
        watcher.get().join();
      } else {
        changes.await(shutdown);
      }
    }
    return ExitStatus.CLEAN;
  }

  private void runServer() throws SpiException, InterruptedException {
    try {
      EnabledExtensions extensions = DevCommand.enabledExtensions(call.configuration());
      new ServerRun(
              ServerStarter.of(starter, this::onReady), call, extensions, ServerRun.Mode.SINGLE)
          .run(shutdown);
    } catch (SpiException e) {
      if (!hasBeenReady) {
        throw e;
      }
      LOG.atError()
          .addKeyValue("reason", e.getMessage())
          .log("the server is not running; it starts again when a plugin changes");
    }
  }

  private void onReady(BinnacleServer server) {
    starter.onReady(server);
    hasBeenReady = true;
    int port = HostAndPort.ofHttpsUrl(server.address().toString()).orElseThrow().port();
    call = call.with(call.configuration().withFlag(Setting.SECURE_PORT, Integer.toString(port)));
    watcher =
        Optional.of(
            Thread.ofPlatform()
                .daemon()
                .name("plugin-watcher")
                .start(() -> stopAfterChange(server)));
  }

  private void stopAfterChange(BinnacleServer server) {
    try {
      if (changes.await(shutdown)) {
        LOG.atInfo().log("the plugins have changed; restarting the server");
        server.close();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
