package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.EtcdCluster;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import io.binnacle.tls.EtcdPki;
import io.binnacle.tls.Pki;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The store `etcd` with client certificates, used as `docs/operations/etcd-store.md` describes.
@Tag(Tier.LONG)
@Tag(Suite.ETCD)
class EtcdStoreIT {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String CONTROLLERS_LEASE =
      "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager";

  private final List<AutoCloseable> running = new ArrayList<>();
  private final List<String> etcdFlags = new ArrayList<>();

  @TempDir private Path folder;

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable part : running.reversed()) {
      part.close();
    }
  }

  private <T extends AutoCloseable> T closeLater(T part) {
    running.add(part);
    return part;
  }

  private EtcdCluster startEtcd(int members) throws Exception {
    Path pki = folder.resolve("pki");
    Pki.open(pki, List.of(), Clock.systemUTC());
    EtcdPki.open(pki, List.of(), Clock.systemUTC());
    List<String> flags = new ArrayList<>(EtcdCluster.STORE_LIMITS);
    flags.addAll(
        List.of(
            "--client-cert-auth",
            "--trusted-ca-file=" + pki.resolve("etcd/ca.crt"),
            "--cert-file=" + pki.resolve("etcd/server.crt"),
            "--key-file=" + pki.resolve("etcd/server.key")));
    EtcdCluster etcd = closeLater(EtcdCluster.start(folder.resolve("etcd"), members, flags));
    etcdFlags.addAll(
        List.of(
            "--etcd-servers=" + etcd.servers(),
            "--etcd-cafile=pki/etcd/ca.crt",
            "--etcd-certfile=pki/etcd/client.crt",
            "--etcd-keyfile=pki/etcd/client.key"));
    return etcd;
  }

  private String[] onEtcd(String words) {
    return Stream.concat(Stream.of(words.split(" ")), etcdFlags.stream()).toArray(String[]::new);
  }

  private JarProcess start(String... words) throws Exception {
    JarProcess server = closeLater(JarProcess.start(JarProcess.java(), folder, Map.of(), words));
    server.readyLine();
    return server;
  }

  private String output(String... words) throws Exception {
    ProcessResult result = JarProcess.run(folder, words);
    assertThat(result.status()).as(result.err()).isZero();
    return result.out();
  }

  /// Creates a ConfigMap, and retries while etcd elects a leader.
  private static void create(AdminClient client, String name) throws Exception {
    String map = "{\"metadata\":{\"name\":\"%s\",\"labels\":{\"t\":\"t\"}}}".formatted(name);
    eventually(() -> Set.of(201, 409).contains(client.post(MAPS, map).statusCode()));
  }

  @Test
  void twoServersOutliveTheirLeaderAndThatOfEtcd() throws Exception {
    EtcdCluster etcd = startEtcd(3);
    JarProcess a = start(onEtcd("server --name a --data-dir a --secure-port 0 --init"));
    String[] token = output("member", "token", "--data-dir", "a").strip().split(" ", -1);
    String join = " --join %s --token %s --ca-hash %s".formatted(a.address(), token[0], token[1]);
    JarProcess b = start(onEtcd("server --name b --data-dir b --secure-port 0" + join));
    AdminClient onA = closeLater(a.admin());
    AdminClient onB = closeLater(b.admin());
    eventually(() -> onB.get(CONTROLLERS_LEASE).body().contains("\"binnacle_a_"));
    assertThat(output("status", "--data-dir", "b")).contains("leader:   a", "servers:  a, b");
    Iterator<String> watch = onB.lines(MAPS + "?watch&labelSelector=t").body().iterator();

    for (int i = 0; i < 40; i++) {
      if (i == 20) {
        etcd.kill(etcd.leader());
      }
      create(i % 2 == 0 ? onA : onB, "m" + i);
      assertThat(watch.next()).contains("\"ADDED\"", "\"name\":\"m" + i + "\"");
    }

    a.kill();
    eventually(() -> onB.get(CONTROLLERS_LEASE).body().contains("\"binnacle_b_"));
    assertThat(onB.post("/api/v1/namespaces", "{\"metadata\":{\"name\":\"new\"}}").statusCode())
        .isEqualTo(201);
    eventually(() -> onB.get("/api/v1/namespaces/new/serviceaccounts/default").statusCode() == 200);

    etcd.close();
    eventually(() -> onB.get("/readyz").statusCode() == 500);
    assertThat(onB.get("/livez").body()).isEqualTo("ok");
    etcd.startStopped();
    create(onB, "after-outage");
    assertThat(watch.next()).contains("\"name\":\"after-outage\"");
    assertThat(b.stop()).as(b.complaints()).isZero();
  }

  @Test
  void dataMovesIntoAndOutOfEtcd() throws Exception {
    startEtcd(1);
    String[] onH2 = "dev --store h2 --data-dir data --secure-port 0".split(" ");
    JarProcess server = start(onH2);
    create(closeLater(server.admin()), "kept");
    String original = closeLater(server.admin()).get(MAPS + "/kept").body();
    assertThat(server.stop()).isZero();

    ProcessResult migrated = JarProcess.run(folder, onEtcd("migrate --to etcd --data-dir data"));
    assertThat(migrated.out()).as(migrated.err()).contains("from h2 to etcd");
    assertThat(migrated.err()).doesNotContain(" INFO ");
    server = start(onEtcd("dev --data-dir data --secure-port 0"));
    assertThat(closeLater(server.admin()).get(MAPS + "/kept").body()).isEqualTo(original);
    output("backup", "backup", "--data-dir", "data", "--include-keys=false");
    assertThat(server.stop()).isZero();

    ProcessResult rejected = JarProcess.run(folder, onEtcd("restore backup --data-dir copy"));
    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.err().lines())
        .satisfiesExactly(
            warning -> assertThat(warning).contains("warning: missing: the cluster's pki"),
            error -> assertThat(error).contains("already holds a store"));
    output(onEtcd("restore backup --data-dir copy --etcd-prefix /copy"));
    output("adopt", "--new-keys", "--data-dir", "copy");
    server = start(onEtcd("dev --data-dir copy --secure-port 0 --etcd-prefix /copy"));
    AdminClient onCopy = closeLater(server.admin());
    assertThat(onCopy.get(MAPS + "/kept").body()).isEqualTo(original);
    HttpResponse<String> updated =
        onCopy.send(
            "PATCH", MAPS + "/kept", "application/merge-patch+json", "{\"data\":{\"k\":\"v\"}}");
    assertThat(updated.body()).containsPattern("\"resourceVersion\":\"\\d{12,}\"");
    assertThat(server.stop()).isZero();

    assertThat(output(onEtcd("migrate --to h2 --data-dir data"))).contains("from etcd to h2");
    assertThat(JarProcess.run(folder, onEtcd(String.join(" ", onH2))).errorLine())
        .contains("--etcd-servers: requires the store etcd");
    assertThat(closeLater(start(onH2).admin()).get(MAPS + "/kept").body()).isEqualTo(original);
  }

  @Test
  void restoredSettingsReferToTheNewStore() throws Exception {
    startEtcd(1);
    Files.writeString(folder.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
    JarProcess server = start(onEtcd("dev --data-dir data --secure-port 0 --etcd-prefix /old"));
    create(closeLater(server.admin()), "kept");
    output("backup backup --data-dir data --key-file key".split(" "));
    assertThat(server.stop()).isZero();

    output("restore backup --key-file key --data-dir local --store h2".split(" "));
    output(onEtcd("restore backup --key-file key --data-dir shared"));

    for (String data : List.of("local", "shared")) {
      server = start("dev", "--config", data + "/restored-config/binnacle.yaml");
      assertThat(closeLater(server.admin()).get(MAPS + "/kept").statusCode()).isEqualTo(200);
      assertThat(server.stop()).isZero();
    }
  }

  @Test
  void anEtcdWithAnotherCaIsNotUsed() throws Exception {
    startEtcd(1);
    etcdFlags.set(1, "--etcd-cafile=pki/ca.crt");

    assertThat(JarProcess.run(folder, onEtcd("dev --data-dir data --secure-port 0")).errorLine())
        .contains("cannot use etcd: https://127.0.0.1:", "certification path");
  }
}
