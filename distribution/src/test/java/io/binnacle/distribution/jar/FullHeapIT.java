package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A server that is given more than its heap can hold.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class FullHeapIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

  /// Labels stay in the heap even if the store keeps the object in a file.
  private static final int LABELS = 300;

  private static final Pattern NAME = Pattern.compile("\"name\":\"(c\\d+)\"");

  /// More than the heap, by far.
  private static final int MOST = 10_000;

  private static final Duration ENDS_WITHIN = Duration.ofMinutes(2);

  @TempDir private Path folder = Path.of("unset");

  private JarProcess start(String store, String heap) throws Exception {
    return JarProcess.start(
        JarProcess.java(),
        heap,
        folder,
        JarServer.WITHOUT_CONTROLLERS,
        "dev",
        "--store=" + store,
        "--secure-port",
        "0",
        "--data-dir",
        "data",
        "--storage-quota",
        "0");
  }

  /// It refuses more data and goes on. With a heap that does not hold its data it ends with one
  /// line, and with a larger one it has all that it acknowledged.
  @ParameterizedTest
  @ValueSource(strings = {"raft-mapdb", "h2"})
  void aServerWithoutRoomRejectsDataAndOneWithoutAnyEnds(String store) throws Exception {
    List<String> acknowledged = new ArrayList<>();
    try (JarProcess server = start(store, "80m");
        AdminClient admin = server.admin()) {
      HttpResponse<String> refusal = fill(admin, acknowledged);
      assertThat(refusal.statusCode()).as(refusal.body()).isEqualTo(429);
      assertThat(refusal.headers().firstValue("Retry-After")).isPresent();
      assertThat(refusal.body()).contains("low on memory", "-Xmx");
      String last = acknowledged.removeLast();
      assertThat(admin.get(CONFIG_MAPS + "/" + last).statusCode()).isEqualTo(200);
      assertThat(
              admin.send("DELETE", CONFIG_MAPS + "/" + last, "application/json", "").statusCode())
          .isEqualTo(200);
    }
    assertThat(acknowledged).isNotEmpty();
    try (JarProcess server = start(store, "48m")) {
      assertThat(server.awaitExit(ENDS_WITHIN)).isEqualTo(1);
      assertThat(server.complaints().lines().filter(line -> line.startsWith("binnacle: ")))
          .singleElement()
          .asString()
          .contains("out of memory", "heap", "-Xmx");
    }
    try (JarProcess server = JarProcess.ready(folder, "--store=" + store);
        AdminClient admin = server.admin()) {
      assertThat(server.complaints()).contains("storage quota is based on");
      assertThat(
              NAME.matcher(admin.get(CONFIG_MAPS).body())
                  .results()
                  .map(name -> name.group(1))
                  .collect(Collectors.toSet()))
          .containsAll(acknowledged);
    }
  }

  /// Writes until the server refuses more. A write may fail for other reasons before that, since
  /// collections of garbage become long.
  private static HttpResponse<String> fill(AdminClient admin, List<String> acknowledged)
      throws Exception {
    HttpResponse<String> last;
    int written = 0;
    do {
      String name = "c" + written++;
      String labels =
          IntStream.range(0, LABELS)
              .mapToObj(i -> "\"%s-%d\":\"%s-%050d\"".formatted(name, i, name, i))
              .collect(Collectors.joining(","));
      last =
          admin.post(
              CONFIG_MAPS,
              "{\"metadata\":{\"name\":\"%s\",\"labels\":{%s}}}".formatted(name, labels));
      if (last.statusCode() == 201) {
        acknowledged.add(name);
      }
    } while (last.statusCode() != 429 && written < MOST);
    return last;
  }
}
