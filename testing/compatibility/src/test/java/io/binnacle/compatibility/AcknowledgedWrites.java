package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.cluster.Credentials;
import io.binnacle.testing.Polling;
import io.binnacle.testing.TestHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Creates ConfigMaps on each server until it is closed, and remembers those that a server has
/// acknowledged. A write that fails may or may not be stored.
final class AcknowledgedWrites implements AutoCloseable {
  private static final Duration PACE = Duration.ofMillis(100);
  private static final int CREATED = 201;

  private final HttpClient client;
  private final Set<String> names = ConcurrentHashMap.newKeySet();
  private final AtomicInteger attempts = new AtomicInteger();
  private final List<Thread> writers;

  AcknowledgedWrites(List<UpgradedServer> servers) throws Exception {
    client = TestHttp.client(Credentials.of(servers.getFirst().data().resolve("admin.kubeconfig")));
    writers =
        servers.stream().map(server -> Thread.ofVirtual().start(() -> writeTo(server))).toList();
  }

  private void writeTo(UpgradedServer server) {
    try {
      while (true) {
        write(server, "load-" + attempts.incrementAndGet());
        Thread.sleep(PACE);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void write(UpgradedServer server, String name) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create(server.address() + "/api/v1/namespaces/default/configmaps"))
            .timeout(Duration.ofSeconds(10))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"metadata\": {\"name\": \"" + name + "\"}}"))
            .build();
    try {
      if (client.send(request, BodyHandlers.discarding()).statusCode() == CREATED) {
        names.add("configmap/" + name);
      }
    } catch (IOException serverIsDown) {
      // Such a write is not acknowledged.
    }
  }

  /// Waits for more acknowledgments, and asserts that a server has all writes up to them.
  void assertNoneLost(UpgradedServer server) throws Exception {
    int before = names.size();
    Polling.eventually(() -> names.size() > before + 10);
    Set<String> missing = new HashSet<>(names);
    System.out.println("acknowledged writes: " + missing.size() + " of " + attempts.get());
    server.kubectlOutput("", "get", "configmaps", "--output=name").lines().forEach(missing::remove);
    assertThat(missing).isEmpty();
  }

  @Override
  public void close() {
    writers.forEach(Thread::interrupt);
    client.shutdownNow();
  }
}
