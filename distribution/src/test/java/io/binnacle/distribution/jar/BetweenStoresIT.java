package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.distribution.server.ExternalStores;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// `migrate`, `backup` and `restore` between the stores, as `docs/operations/stores.md` describes.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class BetweenStoresIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

  /// Each external store follows and precedes every other durable store.
  private static final List<String> ROUTE =
      List.of(
          "h2",
          "postgres",
          "raft-mapdb",
          "postgres",
          "etcd",
          "raft-mapdb",
          "etcd",
          "h2",
          "etcd",
          "postgres",
          "h2");

  @TempDir private Path folder;

  /// The ConfigMaps that were created so far, as the server returned them.
  private final Map<String, ObjectValue> created = new LinkedHashMap<>();

  private long newestVersion;
  private int configurations;

  /// The sections of the external stores in the configuration file.
  private final Map<String, String> sections = new LinkedHashMap<>();

  static List<String> externalStores() {
    return ExternalStores.NAMES;
  }

  /// From now on, configures an empty database for the store, if it needs one.
  private void useEmpty(String store) throws Exception {
    if (ExternalStores.NAMES.contains(store)) {
      sections.put(store, ExternalStores.newSection(store));
    }
  }

  private String config() throws Exception {
    Path directory = Files.createDirectory(folder.resolve("config-" + ++configurations));
    return "--config=" + ExternalStores.configuration(directory, sections);
  }

  private ProcessResult attempt(String data, String... words) throws Exception {
    List<String> command = new ArrayList<>(List.of(words));
    command.addAll(List.of("--data-dir=" + data, config()));
    return JarProcess.run(folder, command.toArray(String[]::new));
  }

  private String run(String data, String... words) throws Exception {
    ProcessResult ended = attempt(data, words);
    assertThat(ended.status()).as(ended.err()).isZero();
    return ended.out();
  }

  private JarProcess start(String data, String store) throws Exception {
    return JarProcess.ready(folder, "--data-dir", data, "--store=" + store, config());
  }

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.getBytes(StandardCharsets.UTF_8));
  }

  /// Checks that all ConfigMaps so far are unchanged, and adds one with a higher resourceVersion.
  private void checkAndWrite(JarProcess server) throws Exception {
    try (AdminClient admin = server.admin()) {
      for (Map.Entry<String, ObjectValue> earlier : created.entrySet()) {
        assertThat(json(admin.get(CONFIG_MAPS + "/" + earlier.getKey()).body()))
            .isEqualTo(earlier.getValue());
      }
      String name = "c" + created.size();
      String body =
          "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"k\":\"%s\"}}"
              .formatted(name, "x".repeat(200_000));
      ObjectValue map = json(admin.post(CONFIG_MAPS, body).body());
      long version = Long.parseLong(map.text("metadata", "resourceVersion").orElseThrow());
      assertThat(version).isGreaterThan(newestVersion);
      newestVersion = version;
      created.put(name, map);
    }
  }

  private void serveOnce(String data, String store) throws Exception {
    try (JarProcess server = start(data, store)) {
      checkAndWrite(server);
      assertThat(server.stop()).as(server.complaints()).isZero();
    }
  }

  @Test
  void aDataDirectoryMigratesThroughAllStores() throws Exception {
    serveOnce("data", ROUTE.getFirst());
    for (String store : ROUTE.subList(1, ROUTE.size())) {
      useEmpty(store);
      assertThat(run("data", "migrate", "--to=" + store)).contains(" to " + store + ": revision");
      serveOnce("data", store);
    }
  }

  @Test
  void backupsAreRestoredIntoAllStores() throws Exception {
    String data = "data";
    Files.write(folder.resolve("key"), new byte[32]);
    for (String store : ROUTE) {
      useEmpty(store);
      if (!created.isEmpty()) {
        data = "data-" + created.size();
        run(data, "restore", "backup", "--store=" + store, "--key-file=key");
      }
      try (JarProcess server = start(data, store)) {
        checkAndWrite(server);
        run(data, "backup", "backup", "--key-file=key");
        // Without the configuration file, so it can neither need nor touch a database.
        ProcessResult verified = JarProcess.run(folder, "verify", "backup", "--key-file=key");
        assertThat(verified.out()).as(verified.err()).contains("good", "store " + store);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("externalStores")
  void aMigrationThatStoppedAfterItFilledTheDatabaseIsRepeated(String store) throws Exception {
    serveOnce("data", "h2");
    useEmpty(store);
    // Migrating a copy leaves the database and the original as such an interruption does.
    assertThat(
            new ProcessBuilder("cp", "-a", "data", "copy")
                .directory(folder.toFile())
                .start()
                .waitFor())
        .isZero();
    run("copy", "migrate", "--to=" + store);

    run("data", "migrate", "--to=" + store);

    serveOnce("data", store);
  }

  @ParameterizedTest
  @MethodSource("externalStores")
  void aMigrationChangesNeitherItsSourceNorAnOccupiedTarget(String store) throws Exception {
    useEmpty(store);
    serveOnce("data", store);
    Path otherKeys = Files.createDirectories(folder.resolve("other/pki"));
    for (String name : List.of("ca.crt", "ca.key", "sa.key", "sa.pub")) {
      Files.copy(folder.resolve("data/pki").resolve(name), otherKeys.resolve(name));
    }
    try (JarProcess other = start("other", store)) {
      assertThat(attempt("data", "migrate", "--to=h2").errorLine()).contains("other servers use");
      assertThat(other.stop()).isZero();
    }
    assertThat(run("data", "migrate", "--to=h2")).contains("still has a copy");
    Map<String, ObjectValue> inDatabase = Map.copyOf(created);
    serveOnce("data", "h2");

    assertThat(attempt("data", "migrate", "--to=" + store).errorLine())
        .contains("the store was not replaced");

    serveOnce("data", "h2");
    try (JarProcess other = start("other", store);
        AdminClient admin = other.admin()) {
      assertThat(json(admin.get(CONFIG_MAPS + "/c0").body())).isEqualTo(inDatabase.get("c0"));
      assertThat(admin.get(CONFIG_MAPS + "/c1").statusCode()).isEqualTo(404);
    }
  }
}
