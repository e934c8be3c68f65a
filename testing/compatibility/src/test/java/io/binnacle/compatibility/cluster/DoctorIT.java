package io.binnacle.compatibility.cluster;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `binnacle doctor` as `docs/operations/doctor.md` describes it, on a cluster that goes wrong in
/// one way after the other.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class DoctorIT {
  private static final Duration WITHIN = Duration.ofMinutes(3);
  private static final String WEBHOOKS =
      "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations";
  private static final String WEBHOOK =
      """
      {"metadata": {"name": "policy"}, "webhooks": [{"name": "pods.example.com",
        "admissionReviewVersions": ["v1"], "sideEffects": "None",
        "clientConfig": {"service": {"namespace": "default", "name": "missing"}},
        "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"],
          "resources": ["podtemplates"]}]}]}
      """;
  private static final String POD_TEMPLATE =
      """
      {"metadata": {"name": "a"},
       "template": {"spec": {"containers": [{"name": "a", "image": "a"}]}}}
      """;
  private static final String API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";
  private static final String API_SERVICE =
      """
      {"metadata": {"name": "v1.example.com"}, "spec": {"group": "example.com", "version": "v1",
        "groupPriorityMinimum": 1, "versionPriority": 1,
        "service": {"namespace": "default", "name": "missing"}}}
      """;

  @TempDir private Path folder;
  private final List<Server> servers = new ArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(Server::close);
  }

  @Test
  void threeServers() throws Exception {
    ServerClock clockOfC = ServerClock.at(folder.resolve("clock"));
    Server a = start(server("a", List.of()), "--init");
    Server b = start(server("b", List.of()), Cluster.joining(a));
    Server c = start(server("c", clockOfC.commandPrefix()), Cluster.joining(a));
    assertThat(doctor(a, 0)).contains("checked a, b, c: no problems");

    aWrongClockIsReportedAndStopsTheSwitch(a, b, clockOfC);
    brokenExtensionsAreReportedByEveryServer(a, b);

    c.kill();
    assertThat(doctor(a, 3)).contains("member [c]: member c is unreachable");
    assertThat(doctor(c, 3)).contains("(no server is running there): 0 critical, 1 warning");

    Path keys = c.data().resolve("pki/secrets-encryption.yaml");
    String other = "  - aesgcm: {keys: [{name: other, secret: %s}]}\n".formatted("A".repeat(32));
    Files.writeString(
        keys, Files.readString(keys).replace("  providers:\n", "  providers:\n" + other));
    start(c, "--controllers=deployment-controller", "--authorization-mode=AlwaysAllow");
    assertThat(doctor(a, 3))
        .contains(
            "differ in controllers: deployment-controller only on c",
            "differ in authorizers: node,rbac on a, b; always-allow on c",
            "differ in encryption keys: secrets with",
            "insecure-setting [c]: the AlwaysAllow authorizer");
    eventually(WITHIN, () -> b.log().contains("differ in controllers"));

    b.kill();
    c.kill();
    eventually(WITHIN, () -> run(a, "doctor").out().contains("1 of 3 voters are reachable"));
    assertThat(doctor(a, 4)).contains("differ in controllers");
    a.kill();
    a.launch();
    // Until the server has locked its directory, the command would lock it and keep the server out.
    eventually(WITHIN, () -> a.log().contains("serving stale reads only"));
    eventually(WITHIN, () -> run(a, "doctor").out().contains("there is no leader with a quorum"));
    Files.writeString(a.data().resolve("pki/front-proxy-client.crt"), "damaged");
    assertThat(doctor(a, 4)).contains("front-proxy-client.crt: contains no certificate");

    damageLog(b);
    assertThat(doctor(b, 4)).contains("the store is damaged");

    b.launch();
    eventually(WITHIN, () -> run(a, "doctor").out().contains("member [b]: member b has lost data"));
    assertThat(doctor(a, 4)).doesNotContain("member remove", "start the members that are down");
  }

  private void aWrongClockIsReportedAndStopsTheSwitch(Server a, Server b, ServerClock clockOfC)
      throws Exception {
    assertThat(run(a, "certs", "rotate", "start").status()).isZero();
    clockOfC.jump(Duration.ofMinutes(-2));
    eventually(WITHIN, () -> b.log().contains("the clock of server c is 1"));
    assertThat(b.client().send("GET", "/metrics", "").body())
        .contains("binnacle_doctor_findings{check=\"clock-skew\",severity=\"critical\"} 1")
        .containsPattern("\nbinnacle_doctor_clock_skew_seconds 1[01]\\d");
    assertThat(run(b, "status").out()).contains("critical: clock-skew [c]");
    assertThat(doctor(a, 4, "-o", "json"))
        .contains("\"result\": \"critical\"", "\"check\": \"clock-skew\"", "\"server\": \"c\"");
    ProcessResult refused = run(a, "certs", "rotate", "switch");
    assertThat(refused.status()).isOne();
    assertThat(refused.err()).contains("the clock of server c is", "behind");

    clockOfC.jump(Duration.ZERO);
    eventually(WITHIN, () -> b.log().contains("a problem is resolved"));
    assertThat(b.log()).containsOnlyOnce("found a problem");
    assertThat(run(a, "certs", "rotate", "switch").status()).isZero();
  }

  private void brokenExtensionsAreReportedByEveryServer(Server a, Server b) throws Exception {
    assertThat(b.client().send("POST", API_SERVICES, API_SERVICE).ok()).isTrue();
    assertThat(b.client().send("POST", WEBHOOKS, WEBHOOK).ok()).isTrue();
    String templates = "/api/v1/namespaces/default/podtemplates?dryRun=All";
    eventually(
        WITHIN,
        () ->
            b.client()
                .send("POST", templates, POD_TEMPLATE)
                .body()
                .contains("failed calling webhook"));
    eventually(WITHIN, () -> a.log().contains("the APIService v1.example.com is unavailable"));

    assertThat(doctor(a, 4))
        .contains(
            "webhook [b]: calls to the webhook pods.example.com", "APIService v1.example.com");

    assertThat(b.client().send("DELETE", API_SERVICES + "/v1.example.com", "").ok()).isTrue();
    assertThat(b.client().send("DELETE", WEBHOOKS + "/policy", "").ok()).isTrue();
    assertThat(doctor(a, 0)).contains("no problems");
  }

  @Test
  void failuresOfBackupsAndOfTheirHook() throws Exception {
    Path backups = Files.createFile(folder.resolve("backups"));
    Server a =
        start(
            server("a", List.of()),
            "--init",
            "--backup-dir=" + backups.resolve("below"),
            "--backup-include-keys=false",
            "--backup-interval=5s",
            "--backup-hook=/bin/false");
    eventually(WITHIN, () -> run(a, "status").out().contains("the last scheduled backup failed"));

    Files.delete(backups);
    eventually(WITHIN, () -> run(a, "status").out().contains("warning:  backup-hook [a]"));
    assertThat(doctor(a, 3)).contains("the backup hook failed").doesNotContain("backup failed");
  }

  @Test
  void theDirectoryOfARemovedMember() throws Exception {
    Server a = start(server("a", List.of()), "--init");
    Server b = start(server("b", List.of()), Cluster.joining(a));
    assertThat(run(a, "member", "remove", "b").status()).isZero();
    assertThat(b.endsWithin(WITHIN)).isTrue();

    assertThat(doctor(b, 4)).contains("was removed from its cluster").doesNotContain("damaged");
    assertThat(doctor(a, 0)).contains("checked a: no problems");
  }

  private Server server(String name, List<String> prefix) throws IOException {
    Path home = folder.resolve(name);
    Server server =
        new Server(
            name,
            home,
            Server.Parts.none(),
            prefix,
            List.of(
                "server",
                "--name=" + name,
                "--data-dir=" + home.resolve("data"),
                "--secure-port=" + ReservedPorts.next(),
                "--peer-port=" + ReservedPorts.next()));
    servers.add(server);
    return server;
  }

  private static Server start(Server server, String... flags) throws Exception {
    server.launch(flags);
    server.awaitReady();
    return server;
  }

  private static void damageLog(Server server) throws IOException {
    try (Stream<Path> files = Files.walk(server.data().resolve("store"))) {
      for (Path log :
          files.filter(file -> file.getFileName().toString().startsWith("log_")).toList()) {
        byte[] bytes = Files.readAllBytes(log);
        bytes[20] ^= 1;
        Files.write(log, bytes);
      }
    }
  }

  private String doctor(Server server, int status, String... flags) throws Exception {
    ProcessResult ended =
        run(server, Stream.concat(Stream.of("doctor"), Stream.of(flags)).toArray(String[]::new));
    System.out.println(ended.out());
    assertThat(ended.status()).as(ended.out() + ended.err()).isEqualTo(status);
    return ended.out();
  }

  private ProcessResult run(Server server, String... words) throws Exception {
    List<String> command = new ArrayList<>(Server.command(List.of()));
    command.addAll(List.of(words));
    command.add("--data-dir=" + server.data());
    return ProcessResult.of(command, folder, Map.of(), "", WITHIN);
  }
}
