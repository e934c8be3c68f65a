package io.binnacle.embeddedserver.envtest;

import io.binnacle.embeddedserver.EmbeddedSettings;
import io.binnacle.embeddedserver.MemoryDirectory;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.options.ServerEnvironment;
import io.binnacle.server.BinnacleServer;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Runs the API server of a program `kube-apiserver` in this process.
public final class HostedApiServer {
  private HostedApiServer() {}

  /// Runs a server until it fails or is told to stop.
  ///
  /// @param flags flags of `binnacle dev`
  /// @param stop completes when the server should stop
  /// @return the exit status of `kube-apiserver`
  static int run(
      List<String> flags, Path jarFolder, SharedMemoryStore objects, CompletableFuture<?> stop) {
    return run(flags, jarFolder, objects, stop, new CompletableFuture<>());
  }

  /// Starts and stops a server, so that the classes are loaded before a test needs them.
  public static void warmUp(Path jarFolder) {
    CompletableFuture<Void> started = new CompletableFuture<>();
    try (SharedMemoryStore objects = new SharedMemoryStore()) {
      int _ = run(List.of("--authorization-mode=RBAC"), jarFolder, objects, started, started);
    }
  }

  /// @param started completed by this method when the server is ready or has failed
  private static int run(
      List<String> flags,
      Path jarFolder,
      SharedMemoryStore objects,
      CompletableFuture<?> stop,
      CompletableFuture<Void> started) {
    try (EmbeddedSettings settings =
        EmbeddedSettings.of(flags, jarFolder, MemoryDirectory.create())) {
      PluginRegistry plugins = settings.plugins().withStorage(objects);
      try (BinnacleServer server =
          BinnacleServer.begin(settings.options(), plugins, environment(settings, started))) {
        // The thread is created here so that it logs to this server's output.
        Thread stopping = Thread.ofVirtual().name("stop").unstarted(server::close);
        var _ = stop.thenRun(stopping::start);
        boolean _ = server.awaitReady();
        started.complete(null);
        return server.awaitStop() ? 0 : ProgramErrors.FAILURE;
      }
    } catch (SpiException e) {
      return ProgramErrors.ofApiServer(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ProgramErrors.FAILURE;
    } finally {
      started.complete(null);
    }
  }

  /// Leaves out the namespace controller unless controllers were asked for: envtest has none, so
  /// its tests finalize namespaces themselves.
  private static ServerEnvironment environment(
      EmbeddedSettings settings, CompletableFuture<Void> started) {
    ServerEnvironment usual = ServerEnvironment.ofProcess().withRequests(delayHealthCheck(started));
    return settings.options().controllers().enabled().isEmpty()
        ? usual.withoutNamespaceController()
        : usual;
  }

  /// Makes `/healthz` wait for the end of the startup, since envtest would sleep 100 ms after a
  /// failure. The wait is limited because a server that stops waits for its requests.
  private static RequestInterceptor delayHealthCheck(CompletableFuture<Void> started) {
    return (_, _, request, next) -> {
      if (!started.isDone() && request.path().equals("/healthz")) {
        started.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
      }
      return next.get();
    };
  }
}
