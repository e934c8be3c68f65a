package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.RaftLogDamage;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A single server repairs damage that a snapshot covers, and `recover` deals with the rest.
@Tag(Tier.FULL)
class DamagedFilesIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String PROBLEMS = "binnacle_storage_file_problems";

  @TempDir private Path folder = Path.of("unset");

  @Test
  void damageIsRepairedOrRecoveredFrom() throws Exception {
    String lostVersion;
    try (JarProcess server = JarProcess.ready(folder);
        AdminClient admin = server.admin()) {
      repairCoveredDamage(admin);
      create(admin, "kept");
      create(admin, "damaged");
      create(admin, "later");
      lostVersion =
          admin
              .get(CONFIG_MAPS + "/later")
              .body()
              .replaceFirst("(?s).*\"resourceVersion\":\"(\\d+)\".*", "$1");
    }

    String file = damageLogEntry("damaged");
    assertThat(run(1, "dev", "--secure-port=0").err()).contains(file, "binnacle recover");
    String plan = run(0, "recover").out();
    assertThat(plan).contains(file, "configmaps/default/later");
    String code = plan.substring(plan.lastIndexOf(' ')).strip();
    assertThat(run(0, "recover", "--confirm", code).out()).contains("RECOVERED");

    try (JarProcess server = JarProcess.ready(folder);
        AdminClient admin = server.admin()) {
      assertThat(admin.get(CONFIG_MAPS).body())
          .contains(value("covered"), value("kept"))
          .doesNotContain("damaged", "later");
      assertThat(
              admin
                  .get(CONFIG_MAPS + "?watch=true&timeoutSeconds=30&resourceVersion=" + lostVersion)
                  .body())
          .contains("\"code\":410");
    }
  }

  private void repairCoveredDamage(AdminClient admin) throws Exception {
    create(admin, "covered");
    assertThat(admin.post("/binnacle/defragment", "").statusCode()).isEqualTo(200);
    eventually(() -> metric(admin, "binnacle_storage_snapshot_size_bytes") > 0);
    String file = damageLogEntry("covered");

    assertThat(run(1, "scrub").out()).contains(file).hasLineCount(1);

    eventually(() -> metric(admin, PROBLEMS + "{state=\"unrepaired\"}") == 0);
    assertThat(metric(admin, PROBLEMS + "{state=\"repaired\"}")).isPositive();
    assertThat(metric(admin, "binnacle_storage_file_errors_total")).isPositive();
    assertThat(run(3, "doctor").out()).containsPattern("WARNING +store-files.*" + file);
    assertThat(run(0, "scrub").out()).contains("intact");
  }

  private ProcessResult run(int status, String... words) throws Exception {
    ProcessResult result =
        JarProcess.run(
            folder,
            Stream.concat(Stream.of(words), Stream.of("--data-dir=data")).toArray(String[]::new));
    assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
    return result;
  }

  private static void create(AdminClient admin, String name) throws Exception {
    String body =
        "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"k\":\"%s\"}}".formatted(name, value(name));
    assertThat(admin.post(CONFIG_MAPS, body).statusCode()).isEqualTo(201);
  }

  private static String value(String name) {
    return "value-of-" + name;
  }

  private static double metric(AdminClient admin, String series) throws Exception {
    return admin
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .findFirst()
        .orElseThrow();
  }

  /// Returns the name of the damaged file.
  private String damageLogEntry(String name) throws IOException {
    return String.valueOf(
        RaftLogDamage.changeBit(folder.resolve("data"), value(name)).getFileName());
  }
}
