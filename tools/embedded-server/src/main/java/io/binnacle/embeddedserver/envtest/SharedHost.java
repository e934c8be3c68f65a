package io.binnacle.embeddedserver.envtest;

import io.binnacle.embeddedserver.control.HostedControlPlanes;
import io.binnacle.embeddedserver.envtest.StandIn.Call;
import io.binnacle.embeddedserver.envtest.flags.ApiServerFlags;
import io.binnacle.embeddedserver.envtest.flags.ApiServerFlags.Translation;
import io.binnacle.embeddedserver.envtest.flags.EtcdFlags;
import io.binnacle.embeddedserver.envtest.flags.KnownFlags;
import io.binnacle.embeddedserver.envtest.flags.ParsedFlags;
import io.binnacle.process.JarLocation;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Runs every `etcd` and `kube-apiserver` of `binnacle envtest` in this process. Thread-safe.
public final class SharedHost {
  private static final long STOP_TIMEOUT_SECONDS = 30;

  private final Path jarFolder = JarLocation.folder();
  private final HostedApiServer servers;
  private final Map<String, HostedEtcd> etcds = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> warmedUp = new CompletableFuture<>();
  private final Set<String> printedWarnings = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isStarted = new AtomicBoolean();

  private final Set<Program> running = ConcurrentHashMap.newKeySet();
  private volatile boolean hasRunApiServer;

  /// A running `etcd` or `kube-apiserver`.
  private record Program(CompletableFuture<?> stop, CompletableFuture<Void> ended) {}

  /// @param stopped completes when the program `etcd` has ended
  private record HostedEtcd(SharedMemoryStore objects, CompletableFuture<?> stopped) {}

  /// @param planes lists each API server while it is ready
  public SharedHost(HostedControlPlanes planes) {
    this.servers = new HostedApiServer(jarFolder, Optional.of(planes::register));
  }

  /// Starts to serve the scripts, and continues until the process ends. Can be called again with
  /// another queue.
  ///
  /// @param queue the named pipe to which the scripts write their requests
  /// @param warnings receives each distinct warning once, since envtest discards the output of the
  ///   scripts
  public void start(Path queue, Consumer<String> warnings) throws IOException {
    // A pipe that is also open for writing does not end when a script closes it.
    RandomAccessFile pipe = new RandomAccessFile(queue.toFile(), "rw");
    if (!isStarted.getAndSet(true)) {
      ServerOutput.install();
      Thread.ofPlatform().daemon().name("envtest-warm-up").start(this::warmUp);
    }
    Thread.ofPlatform().daemon().name("envtest-queue").start(() -> accept(pipe, queue, warnings));
  }

  /// Stops the programs that a command has left running, so that the next command finds their ports
  /// free, and forgets what has happened so far.
  public void reset() {
    List<Program> left = List.copyOf(running);
    left.forEach(program -> program.stop().complete(null));
    // A server that is stuck, as on a pipe that nobody reads, must not hold up the other runs.
    CompletableFuture.allOf(left.stream().map(Program::ended).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)
        .join();
    printedWarnings.clear();
    hasRunApiServer = false;
  }

  /// Whether the script `kube-apiserver` was called.
  public boolean hasRunApiServer() {
    return hasRunApiServer;
  }

  /// Warms up while the command compiles its tests.
  private void warmUp() {
    try {
      ServerOutput.redirectErrors(OutputStream.nullOutputStream());
      // A test that needs no compiling is waiting already, and its own server does the same work.
      if (!hasRunApiServer) {
        HostedApiServer.warmUp(jarFolder);
      }
    } finally {
      warmedUp.complete(null);
    }
  }

  private void accept(RandomAccessFile pipe, Path queue, Consumer<String> warnings) {
    try (pipe) {
      for (String name = pipe.readLine(); name != null; name = pipe.readLine()) {
        Path request = queue.resolveSibling(name);
        Thread.ofPlatform().daemon().name("stand-in").start(() -> serve(request, warnings));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void serve(Path request, Consumer<String> warnings) {
    try {
      StandIn.serve(request, (call, stop) -> run(call, stop, warnings));
    } catch (IOException killed) {
      // Nobody is left to report to.
    }
  }

  private int run(Call call, CompletableFuture<?> stop, Consumer<String> warnings) {
    Program program = new Program(stop, new CompletableFuture<>());
    running.add(program);
    try {
      return call.program().equals("etcd")
          ? runEtcd(call, stop)
          : runApiServer(call, stop, warnings);
    } finally {
      running.remove(program);
      program.ended().complete(null);
    }
  }

  private int runEtcd(Call call, CompletableFuture<?> stop) {
    String name = UUID.randomUUID().toString();
    try (ClientPort port =
            ClientPort.open(
                EtcdFlags.parse(call.arguments()).clientUrls(), ClientPort.STORE_PATH, name);
        SharedMemoryStore objects = new SharedMemoryStore()) {
      etcds.put(name, new HostedEtcd(objects, stop));
      port.start();
      stop.join();
      return 0;
    } catch (SpiException e) {
      return ProgramErrors.ofEtcdFlags(e);
    } catch (IOException e) {
      return ProgramErrors.ofEtcd(e);
    } finally {
      etcds.remove(name);
    }
  }

  private int runApiServer(Call call, CompletableFuture<?> stop, Consumer<String> warnings) {
    hasRunApiServer = true;
    Translation translation;
    try {
      translation =
          ApiServerFlags.translate(
              ParsedFlags.parse(KnownFlags.ofApiServer(), call.arguments()),
              call.variables(),
              Path.of(call.workingDirectory()));
    } catch (SpiException e) {
      // envtest would report only a timeout.
      warnOnce("cannot start: " + e.getMessage(), warnings);
      return ProgramErrors.ofApiServerFlags(e);
    }
    for (String warning : translation.warnings()) {
      ProgramErrors.warn(warning);
      warnOnce(warning, warnings);
    }
    Optional<HostedEtcd> etcd;
    try {
      etcd =
          ClientPort.findLocation(
                  translation.etcd(), ClientPort.STORE_PATH, ClientPort.DIAL_TIMEOUT)
              .map(etcds::get);
    } catch (IOException e) {
      return ProgramErrors.ofMissingEtcd(translation.etcd(), e);
    }
    warmedUp.join();
    if (etcd.isPresent()) {
      return runApiServer(translation.arguments(), etcd.get(), stop);
    }
    ProgramErrors.warnOfOtherEtcd(translation.etcd());
    try (SharedMemoryStore objects = new SharedMemoryStore()) {
      return servers.run(translation.arguments(), objects, stop);
    }
  }

  private void warnOnce(String warning, Consumer<String> warnings) {
    if (printedWarnings.add(warning)) {
      warnings.accept("kube-apiserver " + warning);
    }
  }

  private int runApiServer(List<String> flags, HostedEtcd etcd, CompletableFuture<?> stop) {
    int status = servers.run(flags, etcd.objects(), CompletableFuture.anyOf(stop, etcd.stopped()));
    return etcd.stopped().isDone() && !stop.isDone() ? ProgramErrors.ofStoppedEtcd() : status;
  }
}
