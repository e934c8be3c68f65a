package io.binnacle.cli.envtest;

import io.binnacle.cli.embedded.EmbeddedSettings;
import io.binnacle.cli.embedded.InMemorySettings;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Runs the API server of a program `kube-apiserver` in this process.
final class HostedApiServer {
  private HostedApiServer() {}

  /// Runs a server until it fails or is told to stop.
  ///
  /// @param flags flags of `binnacle dev`
  /// @param stop completes when the server should stop
  /// @return the exit status of `kube-apiserver`
  static int run(
      List<String> flags, Path jarFolder, SharedMemoryStore objects, CompletableFuture<?> stop) {
    try (EmbeddedSettings settings = InMemorySettings.of(flags, jarFolder)) {
      PluginRegistry plugins = settings.plugins().withStorage(objects);
      try (BinnacleServer server =
          BinnacleServer.begin(settings.options(), plugins, environment(settings))) {
        // The thread is created here so that it logs to this server's output.
        Thread stopping = Thread.ofVirtual().name("stop").unstarted(server::close);
        var _ = stop.thenRun(stopping::start);
        boolean _ = server.awaitReady();
        return server.awaitStop() ? 0 : ProgramErrors.FAILURE;
      }
    } catch (SpiException e) {
      return ProgramErrors.ofApiServer(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ProgramErrors.FAILURE;
    }
  }

  /// Leaves out the namespace controller unless controllers were asked for: envtest has none, so
  /// its tests finalize namespaces themselves.
  private static ServerEnvironment environment(EmbeddedSettings settings) {
    ServerEnvironment usual = ServerEnvironment.ofProcess();
    return settings.options().controllers().enabled().isEmpty()
        ? usual.withoutNamespaceController()
        : usual;
  }
}
