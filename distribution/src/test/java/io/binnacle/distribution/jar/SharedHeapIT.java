package io.binnacle.distribution.jar;

import static io.binnacle.distribution.jar.EnvtestRequests.TOKEN;
import static io.binnacle.distribution.jar.EnvtestRequests.eventually;
import static io.binnacle.distribution.jar.EnvtestRequests.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Control planes of `binnacle with-cluster` that share a small heap.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class SharedHeapIT {
  private static final int HEAP_MIB = 128;
  private static final int LARGE = 256 << 10;
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

  /// Prints its variables, and exits at the end of its input.
  private static final String HOLDER =
      "echo \"$BINNACLE_CONTROL_URL\"; echo \"$BINNACLE_CONTROL_TOKEN\"; cat";

  @TempDir private Path directory;

  private record ControlApi(String url, String token) {
    ObjectValue call(String method, String path) throws Exception {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(url + "/v1/control-planes" + path))
              .header("Authorization", "Bearer " + token)
              .method(method, HttpRequest.BodyPublishers.noBody())
              .build();
      try (HttpClient client = HttpClient.newHttpClient()) {
        HttpResponse<byte[]> response =
            client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        assertThat(response.statusCode()).as(path).isLessThan(300);
        return response.body().length == 0
            ? ObjectValue.empty()
            : JsonReader.readStored(response.body());
      }
    }
  }

  @Test
  void aControlPlaneThatFillsTheHeapIsStoppedAloneUntilMemoryIsFreed() throws Exception {
    Process host = start();
    try {
      ControlApi api = new ControlApi(host.inputReader().readLine(), host.inputReader().readLine());
      assertThat(api.token()).as("output of the command").isNotNull();
      String other = api.call("GET", "/default").text("server").orElseThrow();
      ObjectValue fork = api.call("POST", "/default/forks");
      String filler = fork.text("server").orElseThrow();

      int filled = fill(filler);
      assertThat(filled).as("objects that fit").isGreaterThan(20);
      assertThat(create(other, "small", 1)).isEqualTo(201);
      assertThat(request("DELETE", filler + CONFIG_MAPS + "/large-0", "")).isEqualTo(200);

      api.call("DELETE", "/" + fork.text("id").orElseThrow());
      for (int i = 0; i < filled / 2; i++) {
        String name = "large-" + i;
        eventually(() -> create(other, name, LARGE) == 201);
      }
    } finally {
      host.descendants().forEach(ProcessHandle::destroyForcibly);
      host.destroyForcibly().waitFor();
    }
  }

  private Process start() throws Exception {
    Path tokens = Files.writeString(directory.resolve("tokens"), TOKEN + ",admin,1,system:masters");
    List<String> command = JarServer.command();
    command.addAll(1, List.of("-Xmx" + HEAP_MIB + "m", "-XX:TieredStopAtLevel=1"));
    command.addAll(
        List.of("with-cluster", "--token-auth-file=" + tokens, "--", "sh", "-c", HOLDER));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("TMPDIR", directory.toString());
    return builder.start();
  }

  /// Creates objects until one gets 507, and returns their number.
  private static int fill(String server) throws Exception {
    for (int count = 0; count < (HEAP_MIB << 20) / LARGE; count++) {
      int status = create(server, "large-" + count, LARGE);
      if (status == 507) {
        return count;
      }
      assertThat(status).isEqualTo(201);
    }
    throw new AssertionError("the control plane has more data than the heap can hold");
  }

  private static int create(String server, String name, int size) throws Exception {
    return request(
        "POST",
        server + CONFIG_MAPS,
        "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"a\":\"%s\"}}"
            .formatted(name, "x".repeat(size)));
  }
}
