package io.binnacle.servertests.audit;

import static io.binnacle.servertests.audit.AuditedServer.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.storage.WrappedBackend;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.value.Bytes;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DashboardFreshnessTest {
  private static final CompletableFuture<LaggingWatchStore> STORE = new CompletableFuture<>();

  private static AuditedServer server;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    ServerEnvironment environment =
        new ServerEnvironment(
            ServerTime.system(),
            RequestInterceptor.NONE,
            UnaryOperator.identity(),
            backend -> {
              STORE.complete(new LaggingWatchStore(backend.store()));
              return new WrappedBackend(backend, STORE.join());
            },
            /* listensAtStart= */ true,
            /* finalizesObjects= */ true,
            /* isCopy= */ false,
            /* issuerClock= */ Optional.empty());
    server = new AuditedServer(folder, environment);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({
    "in-graph, /binnacle/ui/api/graph?resource=configmaps&namespace=default&name=in-graph",
    "in-chain, /binnacle/ui/api/chain?resource=configmaps&namespace=default&name=in-chain",
    "in-search, /binnacle/ui/api/search?text=in-sea",
    "in-list, /api/v1/namespaces/default/configmaps?binnacleView=list"
  })
  void aViewShowsAnAcknowledgedWriteWhileTheWatchCacheLags(String name, String view)
      throws Exception {
    STORE.join().fallBehind();
    String object = "{\"metadata\": {\"name\": \"%s\"}}".formatted(name);
    assertThat(server.send("POST", "/api/v1/namespaces/default/configmaps", object)).isEqualTo(201);

    HttpResponse<String> response = server.get(ADMIN, view);

    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertThat(response.body()).contains(name);
  }

  /// The first wait uses up the deadline, which must not fail the later ones.
  @Test
  void aViewRespondsWhileTheWatchCacheIsStalled() throws Exception {
    // No change is that late, so the chain opens no watch, which would stall too.
    String view = "/binnacle/ui/api/chain?resource=configmaps&namespace=default&name=a&from=999999";
    STORE.join().stall();
    try {
      // Not through the API: admission would wait for the cache if the server has written since.
      assertThat(STORE.join().commit(Commit.create(Bytes.utf8("/unseen"), Bytes.utf8("value"))))
          .isInstanceOf(CommitResult.Committed.class);

      HttpResponse<String> response = server.get(ADMIN, view);

      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    } finally {
      STORE.join().catchUp();
    }
  }
}
