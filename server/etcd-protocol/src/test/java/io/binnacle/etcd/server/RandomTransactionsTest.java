package io.binnacle.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Clients of two members send random transactions at the same time. In the order of their
/// revisions, the responses and the events of watches must be those of [EtcdModel].
@Tag(Tier.FULL)
@Tag(Suite.FUZZ)
class RandomTransactionsTest {
  private static final int CLIENTS = 6;
  private static final int TRANSACTIONS = TestRun.current().count(150, 2_000);
  private static final long LEASE = 77;

  private final long seed = TestRun.current().seed(RandomTransactionsTest.class);

  private record Done(TxnRequest request, TxnResponse response) {
    long revision() {
      return response.getHeader().getRevision();
    }
  }

  @Test
  void responsesAndEventsMatchOneSerialOrder() throws Exception {
    try (TestCluster cluster = new TestCluster()) {
      List<TestClient> members = List.of(cluster.newMember(), cluster.newMember());
      members.getFirst().grant(LEASE, 3600);
      WatchCreateRequest.Builder everything =
          Requests.watchPrefix("").setPrevKv(true).setStartRevision(1);
      var live = members.getFirst().watch(everything);

      List<Done> done = runClients(members);
      TxnRequest.Builder last = Requests.all(Requests.put("last", ""), Requests.prefix("b"));
      done.add(new Done(last.build(), members.getFirst().transaction(last)));

      // One that has changed nothing has the revision of the last that has.
      done.sort(
          Comparator.comparingLong(Done::revision)
              .thenComparing(each -> !hasChanged(each.response())));
      EtcdModel model = new EtcdModel();
      for (Done each : done) {
        assertThat(withoutHeaders(each.response()))
            .as("revision %d of seed %d", each.revision(), seed)
            .isEqualTo(model.apply(each.request(), each.revision()));
      }
      assertThat(eventsUntilLast(live)).isEqualTo(byRevisionAndKey(model.events()));
      // A new member has only the store's history.
      assertThat(eventsUntilLast(cluster.newMember().watch(everything)))
          .isEqualTo(byRevisionAndKey(model.events()));
    }
  }

  private List<Done> runClients(List<TestClient> members) throws Exception {
    SplittableRandom seeds = new SplittableRandom(seed);
    List<Callable<List<Done>>> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      TestClient client = members.get(i % members.size());
      RandomGenerator random = seeds.split();
      clients.add(() -> runClient(client, random));
    }
    List<Done> done = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<List<Done>> each : threads.invokeAll(clients)) {
        done.addAll(each.get());
      }
    }
    assertThat(done).hasSizeGreaterThan(CLIENTS * TRANSACTIONS / 2);
    return done;
  }

  private static List<Done> runClient(TestClient client, RandomGenerator random) {
    List<Done> done = new ArrayList<>();
    for (int i = 0; i < TRANSACTIONS; i++) {
      TxnRequest.Builder request =
          switch (random.nextInt(40)) {
            // Together they make deletions of more keys than a commit has.
            case 0, 1, 2, 3, 4 -> Requests.hundredPuts("big/" + random.nextInt(9) + "/");
            case 5 ->
                Requests.all(
                    Requests.put("a0", "with many"),
                    Requests.deletePrefix("big/"),
                    Requests.prefix("b"));
            default -> transaction(random, 2);
          };
      try {
        done.add(new Done(request.build(), client.transaction(request)));
      } catch (StatusRuntimeException e) {
        assertThat(e).hasMessageEndingWith(EtcdError.DUPLICATE_KEY.text());
      }
    }
    return done;
  }

  private static TxnRequest.Builder transaction(RandomGenerator random, int depth) {
    TxnRequest.Builder request = TxnRequest.newBuilder();
    for (int i = random.nextInt(3); i > 0; i--) {
      RangeRequest.Builder range = range(random);
      request.addCompare(
          Compare.newBuilder()
              .setKey(range.getKey())
              .setRangeEnd(range.getRangeEnd())
              .setResultValue(random.nextInt(3))
              .setVersion(random.nextInt(3)));
    }
    for (int i = random.nextInt(4); i > 0; i--) {
      request.addSuccess(Requests.operation(operation(random, depth)));
    }
    for (int i = random.nextInt(3); i > 0; i--) {
      request.addFailure(Requests.operation(operation(random, depth)));
    }
    return request;
  }

  private static Message.Builder operation(RandomGenerator random, int depth) {
    RangeRequest.Builder range = range(random);
    return switch (random.nextInt(depth > 0 ? 8 : 7)) {
      case 0, 1, 2, 3 ->
          Requests.put(key(random), "v" + random.nextInt(1000))
              .setPrevKv(random.nextBoolean())
              .setLease(random.nextBoolean() ? LEASE : 0);
      case 4, 5 -> range.setLimit(random.nextInt(3));
      case 6 ->
          DeleteRangeRequest.newBuilder()
              .setKey(range.getKey())
              .setRangeEnd(range.getRangeEnd())
              .setPrevKv(random.nextBoolean());
      default -> transaction(random, depth - 1);
    };
  }

  private static RangeRequest.Builder range(RandomGenerator random) {
    String key = key(random);
    return random.nextInt(3) == 0 ? Requests.prefix(key.substring(0, 1)) : Requests.get(key);
  }

  private static String key(RandomGenerator random) {
    return "acde".charAt(random.nextInt(4)) + Integer.toString(random.nextInt(4));
  }

  private static boolean hasChanged(TxnResponse response) {
    return response.getResponsesList().stream()
        .anyMatch(
            each ->
                each.hasResponsePut()
                    || each.getResponseDeleteRange().getDeleted() > 0
                    || (each.hasResponseTxn() && hasChanged(each.getResponseTxn())));
  }

  private static TxnResponse withoutHeaders(TxnResponse response) {
    TxnResponse.Builder copy = response.toBuilder().clearHeader();
    for (ResponseOp.Builder each : copy.getResponsesBuilderList()) {
      switch (each.getResponseCase()) {
        case RESPONSE_PUT -> each.getResponsePutBuilder().clearHeader();
        case RESPONSE_RANGE -> each.getResponseRangeBuilder().clearHeader();
        case RESPONSE_DELETE_RANGE -> each.getResponseDeleteRangeBuilder().clearHeader();
        case RESPONSE_TXN -> each.setResponseTxn(withoutHeaders(each.getResponseTxn()));
        case RESPONSE_NOT_SET -> throw new AssertionError("an operation has no response");
      }
    }
    return copy.build();
  }

  /// Also checks that revisions rise, and that none is split over responses.
  private static List<Event> eventsUntilLast(TestClient.OpenCall<WatchResponse> watch) {
    List<Event> events = new ArrayList<>();
    long revision = 0;
    while (events.isEmpty() || !events.getLast().getKv().getKey().equals(Requests.bytes("last"))) {
      List<Event> next = watch.next().getEventsList();
      assertThat(next).extracting(event -> event.getKv().getModRevision()).isSorted();
      assertThat(next.getFirst().getKv().getModRevision()).isGreaterThan(revision);
      revision = next.getLast().getKv().getModRevision();
      events.addAll(next);
    }
    return byRevisionAndKey(events);
  }

  private static List<Event> byRevisionAndKey(List<Event> events) {
    return events.stream()
        .sorted(
            Comparator.<Event>comparingLong(event -> event.getKv().getModRevision())
                .thenComparing(event -> event.getKv().getKey().toStringUtf8()))
        .toList();
  }
}
