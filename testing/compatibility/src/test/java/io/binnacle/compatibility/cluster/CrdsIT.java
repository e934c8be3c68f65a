package io.binnacle.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.cluster.ServerClient.Answer;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// CustomResourceDefinitions that come, change and go on real servers.
@Tag(Tier.LONG)
@Tag(Suite.FAULTS)
class CrdsIT {
  private static final Duration WITHIN = Duration.ofSeconds(60);
  private static final int ROUNDS = 5;
  private static final String DEFINITIONS =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String DEFINITION = DEFINITIONS + "/gadgets.example.com";
  private static final String GROUP = "/apis/example.com/v1";
  private static final String GADGETS = GROUP + "/namespaces/default/gadgets";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /// @param shortName what tells one form of the definition from another in discovery
  private static String definition(String shortName, long revision) {
    String version = revision == 0 ? "" : ",\"resourceVersion\":\"" + revision + "\"";
    return """
    {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
     "metadata":{"name":"gadgets.example.com"%s},
     "spec":{"group":"example.com","scope":"Namespaced",
      "names":{"plural":"gadgets","singular":"gadget","kind":"Gadget","shortNames":["%s"]},
      "versions":[{"name":"v1","served":true,"storage":true,
       "schema":{"openAPIV3Schema":{"type":"object"}}}]}}
    """
        .formatted(version, shortName);
  }

  private static String gadget(String name, String finalizers) {
    return "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Gadget\",\"metadata\":{\"name\":\"%s\",\"finalizers\":[%s]}}"
        .formatted(name, finalizers);
  }

  @Test
  void allServersServeNewCrdWithoutEndingOtherWatches() throws Exception {
    try (Cluster cluster = Cluster.of(3, directory)) {
      Violations violations = new Violations();
      List<Server> servers = cluster.servers();
      Server written = servers.getFirst();
      Server watched = servers.getLast();
      Workload workload = new Workload("other-", List.of(written), violations);
      Answer first = written.client().create("first", "first");
      ok(first);
      long start = first.revision();
      try (FollowingClient informer =
          FollowingClient.informer(watched.client().address(), watched.kubeconfig(), directory)) {
        // Writes before the informer's first list would reach it as one change for each object.
        informer.awaitChangeOf("first");
        workload.start(1, 0);
        for (int round = 0; round < ROUNDS; round++) {
          ok(written.client().send("POST", DEFINITIONS, definition("first", 0)));
          awaitOnAll(servers, GROUP, answer -> answer.body().contains("\"first\""));
          for (Server server : servers) {
            String name = "of-" + server.name();
            ok(server.client().send("POST", GADGETS, gadget(name, "")));
          }
          await(() -> change(written));
          awaitOnAll(servers, GROUP, answer -> answer.body().contains("\"second\""));
          ok(written.client().send("DELETE", DEFINITION, ""));
          awaitOnAll(servers, GADGETS, answer -> answer.status() == 404);
          await(() -> written.client().send("GET", DEFINITION, "").status() == 404);
        }
        workload.end();
        Answer last = written.client().create("last", "last");
        assertThat(last.ok()).as("%s", last).isTrue();
        informer.awaitChangeOf("last");

        assertThat(informer.others())
            .as("what an informer of another kind asked")
            .singleElement()
            .asString()
            .contains("watch=true")
            .endsWith(": 200");
        workload.judge();
        assertThat(informer.changes(start)).hasSizeGreaterThan(workload.acknowledged().size());
        assertThat(violations.all()).as("logs in %s", directory).isEmpty();
      } finally {
        workload.end();
      }
    }
  }

  /// Gives the definition another short name.
  ///
  /// @return false when its status was written meanwhile
  private static boolean change(Server server) {
    long revision = server.client().send("GET", DEFINITION, "").revision();
    return server.client().send("PUT", DEFINITION, definition("second", revision)).ok();
  }

  private static void ok(Answer answer) {
    assertThat(answer.ok()).as("%s", answer).isTrue();
  }

  private static void awaitOnAll(List<Server> servers, String path, Predicate<Answer> expected)
      throws InterruptedException {
    for (Server server : servers) {
      await(() -> expected.test(server.client().send("GET", path, "")));
    }
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + WITHIN.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime() - deadline).as("time left").isNegative();
      Thread.sleep(10);
    }
  }

  @Test
  void aDeletionThatAKillInterruptsFinishesAfterTheRestart() throws Exception {
    try (Cluster cluster = Cluster.ofOne(directory)) {
      Server server = cluster.servers().getFirst();
      ok(server.client().send("POST", DEFINITIONS, definition("first", 0)));
      await(() -> server.client().send("GET", GADGETS, "").ok());
      ok(server.client().send("POST", GADGETS, gadget("held", "\"example.com/hold\"")));
      for (int i = 0; i < 50; i++) {
        ok(server.client().send("POST", GADGETS, gadget("free-" + i, "")));
      }
      ok(server.client().send("DELETE", DEFINITION, ""));
      await(() -> isMarked(server));
      server.kill();

      server.launch();
      server.awaitReady();
      Answer definition = server.client().send("GET", DEFINITION, "");
      assertThat(definition.status()).isEqualTo(200);
      assertThat(definition.body()).contains("\"deletionTimestamp\"", "\"Terminating\"");
      await(() -> !server.client().send("GET", GADGETS, "").body().contains("\"free-"));
      assertThat(isMarked(server)).as("what has a finalizer stays").isTrue();

      long revision = server.client().send("GET", GADGETS + "/held", "").revision();
      String released =
          gadget("held", "")
              .replace("\"finalizers\":[]", "\"resourceVersion\":\"" + revision + "\"");
      ok(server.client().send("PUT", GADGETS + "/held", released));
      await(() -> server.client().send("GET", DEFINITION, "").status() == 404);
      await(() -> server.client().send("GET", GADGETS, "").status() == 404);
    }
  }

  private static boolean isMarked(Server server) {
    Answer held = server.client().send("GET", GADGETS + "/held", "");
    return held.ok() && held.body().contains("\"deletionTimestamp\"");
  }
}
