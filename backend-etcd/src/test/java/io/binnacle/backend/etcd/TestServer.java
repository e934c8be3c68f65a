package io.binnacle.backend.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.FileLoader;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.Meters;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.Workload;
import io.binnacle.spi.storage.StoreContext;
import io.binnacle.testing.EtcdCluster;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// What the store needs of a server.
///
/// @param failures the reasons for which the store has stopped the server
record TestServer(Path dataDirectory, List<String> failures) implements StoreContext {

  TestServer(Path dataDirectory) {
    this(dataDirectory, new CopyOnWriteArrayList<>());
  }

  /// Returns a store that is not started. The server is named after its directory.
  EtcdBackend store(EtcdCluster etcd, String prefix) {
    return store(etcd.urls(), prefix);
  }

  EtcdBackend store(List<String> urls, String prefix) {
    return new EtcdBackend(
        new EtcdPlugin.Config(
            urls, Optional.empty(), Optional.empty(), Optional.empty(), prefix, Duration.ZERO),
        this);
  }

  @Override
  public Optional<PeerNetwork> peers() {
    return Optional.of(
        (PeerNetwork)
            Proxy.newProxyInstance(
                PeerNetwork.class.getClassLoader(),
                new Class<?>[] {PeerNetwork.class},
                (_, method, _) -> {
                  assertThat(method.getName()).isEqualTo("name");
                  return dataDirectory.getFileName().toString();
                }));
  }

  @Override
  public String instanceName() {
    return "etcd";
  }

  @Override
  public Clock clock() {
    return Clock.systemUTC();
  }

  @Override
  public RandomGenerator random() {
    return new SecureRandom();
  }

  @Override
  public Meters meters() {
    return Meters.none();
  }

  @Override
  public Ticker ticker() {
    return Ticker.system();
  }

  @Override
  public Meters kubernetesMeters() {
    return Meters.none();
  }

  @Override
  public MemoryAccounting memory() {
    return MemoryAccounting.NONE;
  }

  @Override
  public Workload workload() {
    return Workload.NONE;
  }

  @Override
  public String readText(Path file) {
    throw new UnsupportedOperationException("not needed by the test");
  }

  @Override
  public <T> Supplier<T> watchFiles(List<Path> files, FileLoader<T> loader) throws SpiException {
    T value = loader.load();
    return () -> value;
  }

  @Override
  public void fail(String reason, Throwable cause) {
    failures.add(reason);
  }
}
