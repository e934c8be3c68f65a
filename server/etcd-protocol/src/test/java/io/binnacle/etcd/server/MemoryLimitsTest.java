package io.binnacle.etcd.server;

import static io.binnacle.etcd.server.Requests.all;
import static io.binnacle.etcd.server.Requests.bytes;
import static io.binnacle.etcd.server.Requests.operation;
import static io.binnacle.etcd.server.Requests.prefix;
import static io.binnacle.etcd.server.Requests.put;
import static io.binnacle.etcd.server.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.keyspace.ObjectAccess;
import io.binnacle.etcd.keyspace.StoreKeys;
import io.binnacle.etcd.server.TestClient.OpenCall;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchResponse;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One client may use 32 MiB.
@Tag(Tier.FULL)
class MemoryLimitsTest {
  private static final String VALUE = "x".repeat(1_000_000);
  private static final int KEYS = 8;
  private static final String JSON_RANGE = "{\"key\":\"aw==\",\"range_end\":\"bA==\"}";

  private final MemoryBudget budget = new MemoryBudget(48 << 20, Duration.ZERO);
  private final TestCluster cluster = new TestCluster();
  private EtcdServer server;
  private TestClient client;

  @BeforeEach
  void start() throws Exception {
    cluster.memory = budget;
    server = cluster.startServer(cluster.store());
    client = cluster.connect(server, TestCluster.ROOT);
  }

  /// Stores eight keys with a megabyte each.
  private void putLargeKeys() {
    for (int i = 0; i < KEYS; i++) {
      client.put("k" + i, VALUE);
    }
    awaitRelease();
  }

  @AfterEach
  void stop() {
    cluster.close();
    awaitRelease();
  }

  /// A client can get its response before the server has released the call's memory.
  private void awaitRelease() {
    await(() -> budget.reserved() == 0);
  }

  /// Takes the share of the client `root`, except for some bytes.
  private RequestMemory reserveAllBut(long bytes) {
    RequestMemory others = new ClientIdentity("root", ObjectAccess.NONE, "", 0).openMemory(budget);
    others.reserve(budget.largestReservation() - bytes);
    return others;
  }

  private JsonClient gateway() {
    return JsonClient.of(server, TestCluster.ROOT, HttpClient.Version.HTTP_1_1);
  }

  @Test
  void aTransactionCannotMultiplyARange() throws Exception {
    putLargeKeys();
    Message.Builder[] ranges =
        Collections.nCopies(128, prefix("k")).toArray(Message.Builder[]::new);
    String operations = String.join(",", Collections.nCopies(128, "{\"request_range\":%1$s}"));

    assertThatThrownBy(() -> client.transaction(all(ranges)))
        .hasMessageContainingAll("RESOURCE_EXHAUSTED", "-Xmx");
    awaitRelease();
    try (JsonClient json = gateway()) {
      String request = ("{\"success\":[" + operations + "]}").formatted(JSON_RANGE);
      assertThat(json.post("/v3/kv/txn", request).statusCode()).isEqualTo(429);
      awaitRelease();
      assertThat(json.post("/v3/kv/range", JSON_RANGE).statusCode()).isEqualTo(200);
    }
    awaitRelease();
    assertThat(client.range(prefix("k")).getKvsCount()).isEqualTo(KEYS);
  }

  @Test
  void aResponseWithoutMemoryDoesNotDenyThatItsWriteWasApplied() {
    putLargeKeys();
    List<Message.Builder> operations = new ArrayList<>(Collections.nCopies(100, prefix("k")));
    operations.add(put("applied", "yes"));

    assertThatThrownBy(() -> client.transaction(all(operations.toArray(Message.Builder[]::new))))
        .hasMessageContaining("a write may have been applied");
    awaitRelease();
    assertThat(client.list("applied")).containsExactly("applied=yes");
  }

  @Test
  void previousValuesAreReservedBeforeTheyAreLoaded() throws Exception {
    AtomicInteger loads = new AtomicInteger();
    TxnRequest.Builder deletions = deletionsOfValuesInFiles(/* withPrevious= */ true, loads);

    assertThatThrownBy(() -> client.transaction(deletions))
        .hasMessageContaining("a write may have been applied");
    assertThat((long) loads.get() * VALUE.length()).isLessThan(2 * budget.largestReservation());
  }

  @Test
  void deletionsWithoutPreviousValuesNeedNoMemoryForThem() throws Exception {
    AtomicInteger loads = new AtomicInteger();
    TxnRequest.Builder deletions = deletionsOfValuesInFiles(/* withPrevious= */ false, loads);

    assertThat(client.transaction(deletions).getResponsesList())
        .allMatch(response -> response.getResponseDeleteRange().getDeleted() == 1);
    assertThat(loads).hasValue(0);
  }

  /// Stores 100 values of a megabyte that count their loads, and returns a deletion of each.
  private TxnRequest.Builder deletionsOfValuesInFiles(boolean withPrevious, AtomicInteger loads)
      throws StorageException {
    byte[] contents = new byte[VALUE.length()];
    Bytes value =
        Bytes.of(
            new Bytes.Source() {
              @Override
              public int length() {
                return contents.length;
              }

              @Override
              public byte[] load() {
                loads.incrementAndGet();
                return contents;
              }
            });
    TxnRequest.Builder deletions = TxnRequest.newBuilder();
    for (int i = 0; i < 100; i++) {
      Change put = new Change.Put(StoreKeys.key(Bytes.utf8("k" + i)), value, 0);
      cluster.store().store().commit(new Commit(List.of(), List.of(put), Deadline.usual()));
      deletions.addSuccess(
          operation(
              DeleteRangeRequest.newBuilder().setKey(bytes("k" + i)).setPrevKv(withPrevious)));
    }
    loads.set(0);
    return deletions;
  }

  @Test
  void responsesThatAreNotReadStopOnlyTheirOwnClient() {
    putLargeKeys();
    List<OpenCall<RangeResponse>> unread = new ArrayList<>();
    for (int i = 1; i <= 2; i++) {
      unread.add(
          client
              .open("KV/Range", RangeResponse.getDefaultInstance())
              .send(prefix("k"))
              .halfClose());
      long expected = 2L * i * KEYS * VALUE.length();
      await(() -> budget.reserved() >= expected);
    }

    assertThatThrownBy(() -> client.range(prefix("k"))).hasMessageContaining("RESOURCE_EXHAUSTED");
    TestClient other = cluster.connect(server, TestCluster.CERTIFICATES.tls("CN=other"));
    assertThat(other.list("k0")).hasSize(1);

    assertThat(unread.getFirst().next().getKvsCount()).isEqualTo(KEYS);
    unread.getLast().cancel();
    awaitRelease();
    assertThat(client.range(prefix("k")).getKvsCount()).isEqualTo(KEYS);
  }

  @Test
  void requestsThatAreNeverCompletedAreCounted() {
    List<OpenCall<TxnResponse>> open = new ArrayList<>();
    // Each request fits by itself.
    try (RequestMemory _ = reserveAllBut(4L * VALUE.length())) {
      assertThat(client.transaction(all(put("a", VALUE))).getSucceeded()).isTrue();
      for (int i = 0; i < 6; i++) {
        open.add(
            client.open("KV/Txn", TxnResponse.getDefaultInstance()).send(all(put("a", VALUE))));
      }

      // The requests arrive interleaved, so any of them can be the one that does not fit.
      await(() -> open.stream().anyMatch(OpenCall::hasEnded));
    }
    assertThatThrownBy(open.stream().filter(OpenCall::hasEnded).findFirst().orElseThrow()::next)
        .hasMessageContaining("too many requests");
  }

  @Test
  void aRequestIsCountedByItsParsedSize() {
    TxnRequest.Builder empty =
        TxnRequest.newBuilder()
            .addAllSuccess(Collections.nCopies(500_000, RequestOp.getDefaultInstance()));

    assertThatThrownBy(() -> client.transaction(empty)).hasMessageContaining("too many requests");
  }

  @Test
  void theGatewayDoesNotDecodeMoreValuesThanAnyRequestHas() throws Exception {
    try (JsonClient json = gateway()) {
      HttpResponse<String> response =
          json.post("/v3/kv/txn", "{\"success\":[" + "{},".repeat(100_000) + "{}]}");

      assertThat(response.statusCode()).isEqualTo(429);
      assertThat(response.body()).contains("more than 100000 names and values");
    }
  }

  @Test
  void aWatchWaitsForMemoryAndMissesNothing() {
    OpenCall<WatchResponse> watch = client.watch(Requests.watchPrefix("w"));
    TestClient writer = cluster.connect(server, TestCluster.CERTIFICATES.tls("CN=writer"));
    List<Long> revisions = new ArrayList<>();
    try (RequestMemory _ = reserveAllBut(VALUE.length())) {
      for (int i = 0; i < 5; i++) {
        revisions.add(writer.put("w", VALUE));
      }
      await(() -> budget.reserved() < budget.largestReservation());
    }

    List<Long> received = new ArrayList<>();
    while (received.size() < revisions.size()) {
      watch.next().getEventsList().forEach(event -> received.add(event.getKv().getModRevision()));
    }
    assertThat(received).isEqualTo(revisions);
  }

  @Test
  void consulQueriesUseTheSameBudget() throws Exception {
    putLargeKeys();
    URI consul = URI.create("https://127.0.0.1:" + server.consulAddress().orElseThrow().getPort());
    try (HttpClient http = HttpClient.newBuilder().sslContext(TestCluster.ROOT).build()) {
      assertThat(status(http, consul.resolve("/v1/kv/k?recurse"))).isEqualTo(429);
      awaitRelease();
      assertThat(status(http, consul.resolve("/v1/kv/k0"))).isEqualTo(200);
    }
  }

  private static int status(HttpClient http, URI url) throws Exception {
    return http.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }
}
