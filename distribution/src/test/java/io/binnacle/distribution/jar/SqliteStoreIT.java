package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.ExampleBuild;
import io.binnacle.testing.Checkout;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The example store, built by Maven with its contract tests, and used with the commands.
@Tag(Tier.FULL)
class SqliteStoreIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final int WRITERS = 8;
  private static final int KILLS = 3;

  @TempDir static Path work;
  private static Path jar;

  @TempDir Path folder;

  @BeforeAll
  static void build() throws Exception {
    jar =
        ExampleBuild.jar(
            "sqlite-store",
            work,
            "spi",
            "lib/threads",
            "lib/apimachinery",
            "lib/mvcc",
            "kits/spi-tck",
            "kits/engine-tck");
  }

  @BeforeEach
  void install() throws Exception {
    Files.copy(jar, Files.createDirectory(folder.resolve("plugins")).resolve(jar.getFileName()));
  }

  private JarProcess serve(String store, String... more) throws Exception {
    return JarProcess.ready(
        folder,
        Stream.concat(Stream.of("--plugins-dir=plugins", "--store=" + store), Stream.of(more))
            .toArray(String[]::new));
  }

  private String succeed(String line) throws Exception {
    ProcessResult result = JarProcess.run(folder, line.split(" ", -1));
    assertThat(result.status()).as("%s: %s", line, result.err()).isZero();
    return result.out();
  }

  private static String configMap(String name, int version) {
    return "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"version\":\"%d\",\"padding\":\"%s\"}}"
        .formatted(name, version, "x".repeat(version % 7 == 0 ? 100_000 : 1000));
  }

  @Test
  void theExampleHasAtMost200Lines() throws Exception {
    int lines = 0;
    try (Stream<Path> files = Files.walk(Checkout.resolve("examples/sqlite-store/src"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        lines += Files.readAllLines(file).size();
      }
    }
    assertThat(lines).isLessThanOrEqualTo(200);
  }

  @Test
  void aMisspelledKeyOfTheServerIsRejectedWithTheRightOne() throws Exception {
    Files.writeString(
        folder.resolve("config.yaml"),
        "{store: sqlite, storage: {sqlite: {compaction-intervl: 1m}}}");

    ProcessResult result =
        JarProcess.run(folder, "config", "check", "--config=config.yaml", "--plugins-dir=plugins");

    assertThat(result.status()).isNotZero();
    assertThat(result.err()).contains("storage.sqlite.compaction-intervl", "compaction-interval");
  }

  @Test
  void acknowledgedWritesSurviveKillsUnderLoadAndCompaction() throws Exception {
    Files.writeString(
        folder.resolve("config.yaml"),
        "storage: {sqlite: {compaction-revisions: 50, cache-mebibytes: 2}}");
    Map<String, Integer> acknowledged = new ConcurrentHashMap<>();
    for (int round = 0; round <= KILLS; round++) {
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
          JarProcess server = serve("sqlite", "--config=config.yaml");
          AdminClient admin = server.admin()) {
        for (Map.Entry<String, Integer> written : acknowledged.entrySet()) {
          // The next version was under way.
          assertThat(admin.get(CONFIG_MAPS + "/" + written.getKey()).body())
              .containsAnyOf(
                  "\"version\":\"" + written.getValue() + "\"",
                  "\"version\":\"" + (written.getValue() + 1) + "\"");
        }
        if (round < KILLS) {
          List<Future<?>> writers = new ArrayList<>();
          for (int i = 0; i < WRITERS; i++) {
            String name = "writer-" + round + "-" + i;
            assertThat(admin.post(CONFIG_MAPS, configMap(name, 0)).statusCode()).isEqualTo(201);
            acknowledged.put(name, 0);
            writers.add(threads.submit(() -> updateUntilFailure(admin, name, acknowledged)));
          }
          eventually(
              Duration.ofMinutes(3),
              () ->
                  writers.stream().anyMatch(Future::isDone)
                      || Collections.min(acknowledged.values()) >= 100);
          assertThat(writers).noneMatch(Future::isDone);
          server.kill();
        }
      }
    }
    assertThat(succeed("verify data --plugins-dir=plugins")).contains("good: store sqlite");
  }

  private static boolean updateUntilFailure(
      AdminClient admin, String name, Map<String, Integer> acknowledged) throws Exception {
    for (int version = 1; ; version++) {
      if (admin
              .send("PUT", CONFIG_MAPS + "/" + name, "application/json", configMap(name, version))
              .statusCode()
          != 200) {
        return false;
      }
      acknowledged.put(name, version);
    }
  }

  @Test
  void objectsAreUnchangedByMigrationsAndARestore() throws Exception {
    String object;
    try (JarProcess server = serve("h2");
        AdminClient admin = server.admin()) {
      assertThat(admin.post(CONFIG_MAPS, configMap("kept", 7)).statusCode()).isEqualTo(201);
      object = admin.get(CONFIG_MAPS + "/kept").body();
      assertThat(server.stop()).isZero();
    }

    assertThat(succeed("migrate --to=sqlite --data-dir=data --plugins-dir=plugins"))
        .contains("from h2 to sqlite");
    try (JarProcess server = serve("sqlite");
        AdminClient admin = server.admin()) {
      assertThat(admin.get(CONFIG_MAPS + "/kept").body()).isEqualTo(object);
      Files.writeString(folder.resolve("key"), "0f".repeat(32));
      succeed("backup saved --key-file=key --data-dir=data");
      succeed("export etcd.db --data-dir=data");
      succeed("scrub --data-dir=data");
      succeed("defragment --data-dir=data");
      assertThat(server.stop()).isZero();
    }
    assertThat(succeed("plugins --plugins-dir=plugins --store=sqlite"))
        .contains("storage/sqlite (active)");
    assertThat(succeed("plugins describe sqlite-store --plugins-dir=plugins"))
        .contains("storage.sqlite.cache-mebibytes", "storage.sqlite.compaction-interval");
    assertThat(succeed("verify saved --key-file=key --plugins-dir=plugins"))
        .contains("store sqlite");
    succeed("restore saved --key-file=key --data-dir=restored --plugins-dir=plugins");

    assertThat(succeed("migrate --to=raft-mapdb --data-dir=restored --plugins-dir=plugins"))
        .contains("from sqlite to raft-mapdb");
    try (JarProcess server = serve("raft-mapdb", "--data-dir", "restored");
        AdminClient admin = server.admin()) {
      assertThat(admin.get(CONFIG_MAPS + "/kept").body()).isEqualTo(object);
    }
  }
}
