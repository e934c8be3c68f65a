package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.jar.ListedCluster.Server;
import io.binnacle.distribution.server.Forwarder;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import io.binnacle.tls.TokenKeyFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Servers with one list and one secret become one cluster, and stay one. The full tier runs one
/// seeded round of faults, and the suite several.
@Tag(Tier.FULL)
@Tag(Suite.OPERATIONS)
class FormationIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int FAULTS_PER_ROUND = 16;

  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

  @TempDir private Path folder;

  private void write(Server server) {
    String name = "w-" + UUID.randomUUID();
    try {
      ObjectValue object = ObjectValue.of("metadata", ObjectValue.of("name", Value.of(name)));
      if (server.post(CONFIG_MAPS, object).status() == 201) {
        acknowledged.add(name);
      }
    } catch (SpiException notAcknowledged) {
      // The server is down, or has no kubeconfig yet.
    }
  }

  private void assertOneCluster(ListedCluster cluster) throws Exception {
    cluster.awaitReady();
    Server first = cluster.servers().getFirst();
    for (Server server : cluster.servers()) {
      int before = acknowledged.size();
      Polling.eventually(
          () -> {
            write(server);
            return acknowledged.size() > before;
          });
      Set<String> expected = Set.copyOf(acknowledged);
      assertThat(server.get(CONFIG_MAPS).object().objects("items"))
          .map(item -> item.text("metadata", "name").orElse(""))
          .containsAll(expected);
      assertThat(server.data.resolve("pki/ca.key"))
          .hasSameBinaryContentAs(first.data.resolve("pki/ca.key"));
    }
    assertThat(first.run("member", "list"))
        .hasLineCount(cluster.servers().size())
        .doesNotContain("learner", "joining");
    assertThat(cluster.logs()).doesNotContain(Files.readAllLines(cluster.secretFile()));
  }

  @Test
  void startsInAnyOrderKillsPartitionsAndWipedDisksEndInOneClusterWithEveryWrite()
      throws Exception {
    long seed = TestRun.current().seed(FormationIT.class);
    IntPredicate rounds = TestRun.current().rounds(1, 8);
    for (int round = 0; rounds.test(round); round++) {
      acknowledged.clear();
      Random random = new Random(seed + round);
      // The first use of a feature waits for all members, so it must not wait for a lost one.
      try (ListedCluster cluster =
              new ListedCluster(
                  Files.createDirectory(folder.resolve("round-" + round)), "--encrypt-secrets");
          ScheduledExecutorService writers = Executors.newScheduledThreadPool(3)) {
        for (Server server : cluster.servers()) {
          var _ =
              writers.scheduleWithFixedDelay(() -> write(server), 0, 300, TimeUnit.MILLISECONDS);
        }
        try {
          injectFaults(cluster, random);
          assertOneCluster(cluster);
        } finally {
          writers.shutdownNow();
        }
      }
    }
  }

  /// Loses one disk at a time, since no cluster survives the loss of a majority.
  private static void injectFaults(ListedCluster cluster, Random random) throws Exception {
    Optional<Server> wiped = Optional.empty();
    for (int i = 0; i < FAULTS_PER_ROUND; i++) {
      List<Server> order = new ArrayList<>(cluster.servers());
      Collections.shuffle(order, random);
      for (Server server : order.subList(0, i == 0 ? 1 : 2 + random.nextInt(2))) {
        server.startIfStopped();
      }
      awaitEvents(cluster, 1 + random.nextInt(12));
      if (wiped.isPresent() && wiped.get().hasStarted()) {
        wiped = Optional.empty();
      }
      Server victim = order.getFirst();
      String fault = List.of("kill", "wipe", "cut", "freeze", "none").get(random.nextInt(5));
      System.out.println(fault + " " + victim.name);
      switch (fault) {
        case "kill" -> victim.kill();
        case "wipe" -> {
          wiped = Optional.of(wiped.orElse(victim));
          wiped.get().wipe();
        }
        case "cut" -> {
          victim.listedAddress.pause();
          awaitEvents(cluster, 3);
          victim.listedAddress.resume();
        }
        case "freeze" -> {
          signal(victim, "STOP");
          awaitEvents(cluster, 6);
          signal(victim, "CONT");
        }
        default -> {}
      }
    }
  }

  /// Waits for some lines in the logs, so that faults follow the steps of the servers on any
  /// machine.
  private static void awaitEvents(ListedCluster cluster, int count) throws Exception {
    long expected = cluster.logs().lines().count() + count;
    Deadline quiet = Deadline.after(Duration.ofSeconds(6));
    Polling.eventually(() -> cluster.logs().lines().count() >= expected || quiet.passed());
  }

  private static void signal(Server server, String signal) throws Exception {
    new ProcessBuilder("sh", "-c", "kill -" + signal + " " + server.process().process().pid())
        .start()
        .waitFor();
  }

  @Test
  void theClusterReplacesALostMemberRestoresKeysAndGrowsUnderANewSecret() throws Exception {
    try (ListedCluster cluster = new ListedCluster(folder)) {
      assertOneCluster(cluster);
      Server a = cluster.servers().get(0);
      Server b = cluster.servers().get(1);
      Server c = cluster.servers().get(2);
      assertThat(a.get("/openid/v1/jwks").text()).contains("RS256");

      // The server that has created the cluster must not create another, or replace without a
      // quorum.
      a.wipe();
      b.kill();
      c.awaitLogged("there is no leader");
      a.start();
      a.awaitLogged("the cluster has no leader");
      assertThat(List.of(a.status("/livez"), a.status("/readyz"))).containsExactly(200, 503);
      Files.delete(b.data.resolve("pki/ca.key"));
      assertOneCluster(cluster);
      assertThat(b.log()).contains("restored keys from another server");

      Server d = cluster.add("d");
      Path newSecret = Files.writeString(folder.resolve("new-secret"), ListedCluster.newSecret());
      d.start("--cluster-secret-file=" + newSecret);
      d.awaitLogged("has not proved that it has the secret");
      Files.writeString(
          cluster.secretFile(), Files.readString(newSecret), StandardOpenOption.APPEND);
      assertOneCluster(cluster);

      Path foreign = folder.resolve("foreign");
      TokenKeyFiles.createIfMissing(foreign, TokenKeyFiles.Algorithm.ECDSA);
      Files.copy(
          foreign.resolve("sa.key"),
          d.data.resolve("pki/sa.key"),
          StandardCopyOption.REPLACE_EXISTING);
      Polling.eventually(
          () ->
              a.run("doctor").contains("the servers differ in the key of service account tokens"));
    }
  }

  @Test
  void aFounderThatStartsLateElectsALeaderWithTheOnlyOtherOne() throws Exception {
    try (ListedCluster cluster = new ListedCluster(folder)) {
      Server a = cluster.servers().get(0);
      Server b = cluster.servers().get(1);
      Server c = cluster.servers().get(2);
      for (Server server : cluster.servers()) {
        server.start();
      }
      a.awaitLogged("creating the cluster");
      c.kill();
      Polling.eventually(b::hasStarted);
      a.wipe();

      assertOneCluster(cluster);
    }
  }

  @Test
  void aRollingRestartBehindABalancerThatDoesNotRetryFailsNoWrite() throws Exception {
    AtomicReference<List<URI>> healthy = new AtomicReference<>(List.of());
    List<String> failures = new CopyOnWriteArrayList<>();
    AtomicInteger turn = new AtomicInteger();
    try (ListedCluster cluster = new ListedCluster(folder, "--shutdown-delay-duration=8s");
        Forwarder balancer =
            Forwarder.preferring(() -> List.of(pick(healthy.get(), turn.getAndIncrement())));
        ScheduledExecutorService tasks = Executors.newScheduledThreadPool(5)) {
      try {
        cluster.awaitReady();
        Runnable check =
            () ->
                healthy.set(
                    cluster.servers().stream()
                        .filter(Server::isReady)
                        .map(server -> server.url)
                        .toList());
        check.run();
        var _ = tasks.scheduleWithFixedDelay(check, 0, 500, TimeUnit.MILLISECONDS);
        SSLContext tls;
        try (AdminClient admin = cluster.servers().getFirst().process().admin()) {
          tls = admin.tls();
        }
        AtomicInteger writes = new AtomicInteger();
        for (int i = 0; i < 4; i++) {
          // Each client keeps its connection for as long as the server lets it.
          HttpClient client =
              HttpClient.newBuilder()
                  .sslContext(tls)
                  .version(i == 0 ? HttpClient.Version.HTTP_2 : HttpClient.Version.HTTP_1_1)
                  .build();
          var _ =
              tasks.scheduleWithFixedDelay(
                  () -> create(client, balancer, writes, failures), 0, 50, TimeUnit.MILLISECONDS);
        }
        // Leadership is transferred only if the followers respond in time, which may take rounds.
        Polling.eventually(
            Duration.ofMinutes(10),
            () -> {
              for (Server server : cluster.servers()) {
                int before = writes.get();
                Polling.eventually(() -> writes.get() > before + 20);
                assertThat(server.process().stop()).isZero();
                cluster.awaitReady();
                Polling.eventually(() -> healthy.get().size() == 3);
              }
              return cluster.logs().contains("transferred Raft leadership before shutting down");
            });
        assertThat(failures).as("%s", cluster.logs()).isEmpty();
      } finally {
        tasks.shutdownNow();
      }
    }
  }

  private static URI pick(List<URI> servers, int turn) {
    return servers.get(turn % servers.size());
  }

  private static void create(
      HttpClient client, Forwarder balancer, AtomicInteger writes, List<String> failures) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(balancer.address() + CONFIG_MAPS))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"metadata\":{\"generateName\":\"load-\"}}"))
            .build();
    try {
      HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
      if (response.statusCode() == 201) {
        writes.incrementAndGet();
      } else {
        failures.add(client.version() + ": " + response.body());
      }
    } catch (IOException e) {
      failures.add(client.version() + ": " + e);
    } catch (InterruptedException endOfTest) {
      client.shutdownNow();
    }
  }
}
