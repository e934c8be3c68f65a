package io.binnacle.embeddedserver.envtest;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embeddedserver.EmbeddedSettings;
import io.binnacle.embeddedserver.MemoryDirectory;
import io.binnacle.embeddedserver.ServerInstrumentation;
import io.binnacle.embeddedserver.SharedHeap;
import io.binnacle.embeddedserver.control.HostedControlPlanes.Registration;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Runs the API servers of programs `kube-apiserver` in this process. Thread-safe.
public final class HostedApiServer {
  private static final long WAIT_BEFORE_HEALTH_CHECK_SECONDS = 1;
  private static final long WAIT_AFTER_HEALTH_CHECK_SECONDS = 10;

  private final Path jarFolder;
  private final Optional<Registry> registry;

  /// Makes a ready server available to tests, until the result is closed.
  @FunctionalInterface
  interface Registry {
    Registration register(EmbeddedControlPlane plane, KubernetesRelease release);
  }

  /// @param registry empty in a process without the control API, whose servers then record nothing
  HostedApiServer(Path jarFolder, Optional<Registry> registry) {
    this.jarFolder = jarFolder;
    this.registry = registry;
  }

  /// Starts and stops a server, so that the classes are loaded before a test needs them.
  public static void warmUp(Path jarFolder) {
    CompletableFuture<Void> started = new CompletableFuture<>();
    try (SharedMemoryStore objects = new SharedMemoryStore()) {
      int _ =
          new HostedApiServer(jarFolder, Optional.of((_, _) -> () -> {}))
              .run(List.of("--authorization-mode=RBAC"), objects, started, started);
    }
  }

  /// Runs a server until it fails or is told to stop.
  ///
  /// @param flags flags of `binnacle dev`
  /// @param stop completes when the server should stop
  /// @return the exit status of `kube-apiserver`
  int run(List<String> flags, SharedMemoryStore objects, CompletableFuture<?> stop) {
    return run(flags, objects, stop, new CompletableFuture<>());
  }

  /// @param started completed by this method when the server is registered or has failed
  private int run(
      List<String> flags,
      SharedMemoryStore objects,
      CompletableFuture<?> stop,
      CompletableFuture<Void> started) {
    try (EmbeddedSettings settings =
        EmbeddedSettings.of(flags, jarFolder, MemoryDirectory.create())) {
      SharedHeap.ofProcess().requireRoom(0);
      PluginRegistry plugins = settings.plugins().withStorage(objects);
      Optional<ServerInstrumentation> instruments =
          registry.map(_ -> new ServerInstrumentation(settings, objects.time()));
      ServerEnvironment environment =
          adapt(
              instruments
                  .map(ServerInstrumentation::environment)
                  .orElseGet(ServerEnvironment::ofProcess),
              !settings.options().controllers().isEmpty() || namesAController(flags),
              started);
      try (BinnacleServer server = BinnacleServer.begin(settings.options(), plugins, environment)) {
        // The thread is created here so that it logs to this server's output.
        Thread stopping = Thread.ofPlatform().daemon().name("stop").unstarted(server::close);
        var _ = stop.thenRun(stopping::start);
        try (Registration _ = registerWhenReady(server, instruments)) {
          started.complete(null);
          return server.awaitStop() ? 0 : ProgramErrors.FAILURE;
        }
      }
    } catch (SpiException e) {
      return ProgramErrors.ofApiServer(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ProgramErrors.FAILURE;
    } finally {
      SharedHeap.ofProcess().noteStopped();
      started.complete(null);
    }
  }

  /// Registers nothing if the server stops first.
  private Registration registerWhenReady(
      BinnacleServer server, Optional<ServerInstrumentation> instruments)
      throws SpiException, InterruptedException {
    try {
      if (server.awaitReady() && instruments.isPresent()) {
        EmbeddedControlPlane plane = instruments.get().controlPlane(server);
        return registry.orElseThrow().register(plane, server.kubernetesRelease());
      }
    } catch (ControlPlaneException stopped) {
      // The registry needs the address, which a server that is stopping does not have.
    }
    return () -> {};
  }

  /// Finalizes nothing unless controllers were asked for: envtest has none, so its tests finalize
  /// namespaces themselves, and expect a deleted ServiceCIDR to be gone.
  private static ServerEnvironment adapt(
      ServerEnvironment base, boolean hasControllers, CompletableFuture<Void> started) {
    ServerEnvironment usual = base.withRequests(base.requests().within(delayHealthCheck(started)));
    return hasControllers ? usual : usual.withoutFinalizing();
  }

  /// The options do not show the controllers that are built in, such as `namespace-controller`.
  private static boolean namesAController(List<String> flags) {
    return flags.stream().anyMatch(flag -> flag.matches("--controllers=(.*,)?[a-z].*"));
  }

  /// Makes `/healthz` wait for the end of the startup, since envtest would sleep 100 ms after a
  /// failure, and since a test may look for the server in the registry after a success. The waits
  /// are limited because a server that stops waits for its requests.
  private static RequestInterceptor delayHealthCheck(CompletableFuture<Void> started) {
    return (_, _, request, next) -> {
      if (started.isDone() || !request.path().equals("/healthz")) {
        return next.get();
      }
      await(started, WAIT_BEFORE_HEALTH_CHECK_SECONDS);
      Response response = next.get();
      if (response.status() == 200) {
        await(started, WAIT_AFTER_HEALTH_CHECK_SECONDS);
      }
      return response;
    };
  }

  private static void await(CompletableFuture<Void> started, long seconds) {
    started.copy().completeOnTimeout(null, seconds, TimeUnit.SECONDS).join();
  }
}
