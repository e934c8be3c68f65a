package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.ExternalStores;
import io.binnacle.testing.EtcdCluster;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What an administrator sees while a store that can be read rejects all writes.
@Tag(Tier.FULL)
class FailingWritesIT {
  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int CRITICAL = 4;

  private final AtomicInteger names = new AtomicInteger();

  @TempDir private Path folder;

  private JarProcess start(List<String> flags) throws Exception {
    List<String> words = new ArrayList<>(List.of("dev", "--data-dir=data", "--secure-port=0"));
    words.addAll(flags);
    JarProcess server =
        JarProcess.start(JarProcess.java(), folder, Map.of(), words.toArray(String[]::new));
    server.readyLine();
    return server;
  }

  /// Leases may use the reserve above the server's quota, up to the limit of the store itself.
  private HttpResponse<String> createLease(AdminClient admin) throws Exception {
    return admin.post(
        LEASES,
        "{\"metadata\":{\"name\":\"l%d\"},\"spec\":{\"holderIdentity\":\"%s\"}}"
            .formatted(names.incrementAndGet(), "x".repeat(14_000)));
  }

  private static int delete(AdminClient admin, String path) throws Exception {
    return admin.send("DELETE", path, "application/json", "{}").statusCode();
  }

  private static boolean isWritable(AdminClient admin) throws Exception {
    return admin.get("/binnacle/status").body().contains("\"writable\":true");
  }

  private void assertReported(AdminClient admin, String cause) throws Exception {
    assertThat(JarProcess.run(folder, "status", "--data-dir=data").out())
        .containsPattern("health:   reading only: .*" + cause);
    ProcessResult doctor = JarProcess.run(folder, "doctor", "--data-dir=data");
    assertThat(doctor.out()).containsPattern("CRITICAL  store.*" + cause);
    assertThat(doctor.status()).isEqualTo(CRITICAL);
    assertThat(admin.get("/metrics").body())
        .contains("\nbinnacle_storage_writable 0", "\nbinnacle_storage_quota_reached 1")
        .containsPattern("\nbinnacle_storage_write_failures_total\\{reason=\"no-space\"} [1-9]");
    assertThat(admin.get("/readyz").statusCode()).isEqualTo(200);
  }

  /// The store `postgres` also stands for those of other plugins.
  @ParameterizedTest
  @ValueSource(strings = {"memory", "h2", "raft-mapdb", "etcd", "postgres"})
  void statusDoctorAndMetricsNameTheCause(String store) throws Exception {
    List<String> flags = new ArrayList<>(List.of("--store=" + store, "--storage-quota=1Mi"));
    flags.addAll(ExternalStores.flags(folder, store));
    try (JarProcess server = start(flags);
        AdminClient admin = server.admin()) {
      assertThat(admin.get("/metrics").body())
          .contains("\nbinnacle_storage_write_failures_total{reason=\"no-space\"} 0");

      eventually(() -> createLease(admin).statusCode() == 507 && !isWritable(admin));

      assertReported(admin, "writes have failed for \\d+ s: .*quota");
      assertThat(server.complaints()).contains("writes to the store keep failing");
      assertThat(server.complaints().lines().filter(line -> line.contains("request failed")))
          .hasSizeLessThan(10);
      assertThat(server.complaints()).doesNotContain("ApiException");

      assertThat(delete(admin, LEASES)).isEqualTo(200);
      eventually(() -> createLease(admin).statusCode() == 201 && isWritable(admin));
    }
  }

  @Test
  void aServerStartsAndDeletesDuringTheSpaceAlarmOfEtcd() throws Exception {
    try (EtcdCluster etcd = EtcdCluster.start(folder.resolve("etcd"), 1)) {
      List<String> flags = List.of("--etcd-servers=" + etcd.servers());
      try (JarProcess server = start(flags);
          AdminClient admin = server.admin()) {
        assertThat(admin.post(MAPS, "{\"metadata\":{\"name\":\"m\"}}").statusCode()).isEqualTo(201);
        assertThat(server.stop()).isZero();
      }
      etcd.setSpaceAlarm(true);

      try (JarProcess server = start(flags);
          AdminClient admin = server.admin()) {
        assertThat(createLease(admin).statusCode()).isEqualTo(507);
        assertReported(admin, "NOSPACE alarm");
        assertThat(admin.get(MAPS + "/m").statusCode()).isEqualTo(200);
        assertThat(delete(admin, MAPS + "/m")).isEqualTo(200);

        etcd.setSpaceAlarm(false);
        eventually(() -> admin.get("/metrics").body().contains("\nbinnacle_storage_is_leader 1"));
        assertThat(createLease(admin).statusCode()).isEqualTo(201);
      }
    }
  }
}
