package io.binnacle.embeddedserver.envtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.embedded.Manifest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostedApiServerTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String EVENT = "/api/v1/namespaces/default/events/noted";

  @TempDir private Path jarFolder;

  @Test
  void theServersOfAStoreShareItsClockAndVersion() throws Exception {
    try (SharedMemoryStore objects = new SharedMemoryStore()) {
      Instant advanced;
      try (Server first = new Server(objects, "--kubernetes-version=1.35", "--controllers=*")) {
        first.plane().advance(Duration.ofHours(1));
        advanced = first.plane().now();
      }
      try (Server restarted = new Server(objects);
          Server other = new Server(objects, "--kubernetes-version=1.35")) {
        assertThat(restarted.listed.join().release()).hasToString("1.35");
        assertThat(restarted.plane().now()).isAfterOrEqualTo(advanced);
        String event =
            "{apiVersion: v1, kind: Event, metadata: {name: noted},"
                + " involvedObject: {namespace: default}}";
        restarted.plane().apply(List.of(new Manifest("event.yaml", event)));
        assertThat(other.status(EVENT)).isEqualTo(200);

        other.plane().advance(Duration.ofHours(2));

        assertThat(restarted.plane().awaitQuiescence(TIMEOUT)).isTrue();
        assertThat(restarted.plane().now()).isAfter(advanced.plus(Duration.ofHours(2)));
        assertThat(restarted.status(EVENT)).as("after its time to live").isEqualTo(404);
        assertThatThrownBy(other.plane()::fork)
            .isInstanceOf(UnsupportedOperationException.class)
            .hasMessageContaining("envtest cannot be forked");
        assertThat(other.status("/readyz")).isEqualTo(200);
      }
    }
  }

  private record Listed(EmbeddedControlPlane plane, KubernetesRelease release) {}

  /// A ready server.
  private final class Server implements AutoCloseable {
    private final CompletableFuture<Listed> listed = new CompletableFuture<>();
    private final CompletableFuture<Void> unlisted = new CompletableFuture<>();
    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final CompletableFuture<Integer> exitStatus;

    Server(SharedMemoryStore objects, String... flags) {
      HostedApiServer servers =
          new HostedApiServer(
              jarFolder,
              (plane, release) -> {
                listed.complete(new Listed(plane, release));
                return () -> unlisted.complete(null);
              });
      exitStatus =
          CompletableFuture.supplyAsync(
              () -> servers.run(List.of(flags), objects, stop), Thread::startVirtualThread);
      CompletableFuture.anyOf(listed, exitStatus).join();
      assertThat(exitStatus).isNotDone();
    }

    EmbeddedControlPlane plane() {
      return listed.join().plane();
    }

    int status(String path) throws Exception {
      try (HttpReply reply = plane().send(HttpCall.get(path))) {
        return reply.status();
      }
    }

    @Override
    public void close() {
      stop.complete(null);
      assertThat(exitStatus).succeedsWithin(TIMEOUT).isEqualTo(0);
      assertThat(unlisted).isDone();
    }
  }
}
