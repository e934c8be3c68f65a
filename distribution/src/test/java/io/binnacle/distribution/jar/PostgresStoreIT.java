package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.distribution.server.ExternalStores;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.PostgresServer;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The PostgreSQL drop-in, used as `docs/operations/postgres-store.md` describes.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class PostgresStoreIT {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";

  private final List<AutoCloseable> running = new ArrayList<>();

  @TempDir Path folder;

  @BeforeEach
  void createDatabases() throws Exception {
    for (String name : List.of("database", "other-database")) {
      ExternalStores.configuration(
          folder.resolve(name), Map.of("postgres", ExternalStores.newSection("postgres")));
    }
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable part : running.reversed()) {
      part.close();
    }
  }

  private static String[] server(String name, List<String> flags, String... more) {
    return Stream.of(
            List.of("server", "--name", name, "--data-dir", name, "--secure-port", "0"),
            flags,
            List.of(more))
        .flatMap(List::stream)
        .toArray(String[]::new);
  }

  private JarProcess start(String name, List<String> flags) throws Exception {
    String[] words = server(name, flags, "--store=postgres", "--config=database/stores.yaml");
    JarProcess started = JarProcess.start(JarProcess.java(), folder, Map.of(), words);
    running.add(started);
    started.readyLine();
    return started;
  }

  private AdminClient admin(JarProcess server) throws Exception {
    AdminClient client = server.admin();
    running.add(client);
    return client;
  }

  private String output(String... words) throws Exception {
    ProcessResult ended = JarProcess.run(folder, words);
    assertThat(ended.status()).as(ended.err()).isZero();
    return ended.out();
  }

  private List<String> joinFlags(JarProcess a) throws Exception {
    String[] token = output("member", "token", "--data-dir", "a").strip().split(" ", -1);
    return List.of("--join", a.address(), "--token", token[0], "--ca-hash", token[1]);
  }

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.getBytes(StandardCharsets.UTF_8));
  }

  private static ObjectValue create(AdminClient client, String path, String body) throws Exception {
    HttpResponse<String> response = client.post(path, body);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    return json(response.body());
  }

  private static void createMap(AdminClient client, String name) throws Exception {
    create(
        client, MAPS, "{\"metadata\":{\"name\":\"%s\",\"labels\":{\"t\":\"t\"}}}".formatted(name));
  }

  private static String nextName(Iterator<String> watch) {
    return json(watch.next()).text("object", "metadata", "name").orElseThrow();
  }

  private static boolean runsControllers(AdminClient client, String server) throws Exception {
    return json(client.get(LEASES + "/kube-controller-manager").body())
        .text("spec", "holderIdentity")
        .filter(holder -> holder.startsWith("binnacle_" + server + "_"))
        .isPresent();
  }

  /// Returns a token of a new namespace's service account, which a controller has to create.
  private static String tokenInNewNamespace(AdminClient client, String name) throws Exception {
    create(client, "/api/v1/namespaces", "{\"metadata\":{\"name\":\"%s\"}}".formatted(name));
    String account = "/api/v1/namespaces/" + name + "/serviceaccounts/default";
    eventually(() -> client.get(account).statusCode() == 200);
    return create(client, account + "/token", "{}").text("status", "token").orElseThrow();
  }

  private static boolean accepts(AdminClient client, String token) throws Exception {
    String review = "{\"spec\":{\"token\":\"%s\"}}".formatted(token);
    return create(client, "/apis/authentication.k8s.io/v1/tokenreviews", review)
        .flag("status", "authenticated");
  }

  @Test
  void twoServersOutliveTheirLeaderAndACrashOfTheDatabase() throws Exception {
    JarProcess a = start("a", List.of("--init"));
    AdminClient onA = admin(a);
    AdminClient onB = admin(start("b", joinFlags(a)));
    assertThat(folder.resolve("b/pki/ca.crt"))
        .hasSameBinaryContentAs(folder.resolve("a/pki/ca.crt"));
    assertThat(accepts(onB, tokenInNewNamespace(onA, "first"))).isTrue();
    assertThat(runsControllers(onB, "a")).isTrue();
    assertThat(output("status", "--data-dir", "b")).contains("leader:   a", "servers:  a, b");
    assertThat(onB.get("/metrics").body()).contains("binnacle_storage_is_leader 0\n");

    Iterator<String> watchOnB = onB.lines(MAPS + "?watch&labelSelector=t").body().iterator();
    for (int i = 0; i < 100; i++) {
      createMap(i % 2 == 0 ? onA : onB, "m" + i);
      assertThat((i % 2 == 0 ? onB : onA).get(MAPS + "/m" + i).statusCode()).isEqualTo(200);
      assertThat(nextName(watchOnB)).isEqualTo("m" + i);
    }

    a.kill();
    long killed = System.nanoTime();
    createMap(onB, "without-leader");
    assertThat(nextName(watchOnB)).isEqualTo("without-leader");
    eventually(() -> runsControllers(onB, "b"));
    IO.println("b runs the controllers after " + Duration.ofNanos(System.nanoTime() - killed));
    String token = tokenInNewNamespace(onB, "second");

    AdminClient onRestartedA = admin(start("a", List.of()));
    assertThat(accepts(onRestartedA, token)).isTrue();
    assertThat(json(onRestartedA.get("/binnacle/status").body()).text("leader")).contains("b");

    PostgresServer.shared().crash();
    try {
      eventually(() -> onB.get("/readyz").statusCode() == 500);
      assertThat(onB.get("/livez").body()).isEqualTo("ok");
      assertThat(onB.post(MAPS, "{\"metadata\":{\"name\":\"lost\"}}").statusCode()).isIn(503, 504);
    } finally {
      PostgresServer.shared().start();
    }
    eventually(() -> onRestartedA.get("/readyz").statusCode() == 200);
    eventually(() -> onB.get("/readyz").statusCode() == 200);
    createMap(onRestartedA, "after-crash");
    assertThat(nextName(watchOnB)).isEqualTo("after-crash");
    assertThat(onB.get(MAPS + "/lost").statusCode()).isEqualTo(404);
    assertThat(accepts(onB, tokenInNewNamespace(onRestartedA, "third"))).isTrue();
  }

  @Test
  void aServerWithOtherKeysOrAnotherStoreIsRejected() throws Exception {
    List<String> join = joinFlags(start("a", List.of("--init")));

    assertThat(
            complaint(
                server(
                    "c", List.of("--init"), "--store=postgres", "--config=database/stores.yaml")))
        .contains("the store belongs to a cluster with a different CA");
    assertThat(complaint(server("b", join)))
        .contains("\"raft-mapdb\" is not the cluster's shared store");
    assertThat(
            complaint(server("b", join, "--store=postgres", "--config=other-database/stores.yaml")))
        .contains("\"postgres\" does not contain the data of the cluster that this server joined");
    assertThat(admin(start("b", join)).get("/readyz").body()).isEqualTo("ok");
  }

  @Test
  void theCommandThatTheServerNamesRepairsLostCommits() throws Exception {
    assertThat(start("a", List.of("--init")).stop()).isZero();
    Path mark = folder.resolve("a/store/highest-revision");
    Files.writeString(mark, Files.readString(mark).replaceFirst(" \\d+", " 5000"));
    String config = "--config=database/stores.yaml";
    assertThat(complaint(server("a", List.of(), "--store=postgres", config)))
        .contains("but was at 5000", "binnacle bump-revision");

    assertThat(output("bump-revision", config, "--data-dir=a")).containsPattern("is now \\d{12,},");

    assertThat(admin(start("a", List.of())).get(MAPS + "?watch&resourceVersion=5000").body())
        .contains("too old resource version");
  }

  private String complaint(String... words) throws Exception {
    return JarProcess.run(folder, words).errorLine();
  }
}
