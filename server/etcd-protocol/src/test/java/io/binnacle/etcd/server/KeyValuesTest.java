package io.binnacle.etcd.server;

import static io.binnacle.etcd.server.Requests.all;
import static io.binnacle.etcd.server.Requests.assertRefused;
import static io.binnacle.etcd.server.Requests.deletePrefix;
import static io.binnacle.etcd.server.Requests.get;
import static io.binnacle.etcd.server.Requests.prefix;
import static io.binnacle.etcd.server.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import io.binnacle.etcd.keyspace.StoreKeys;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.ReadResult;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ForwardingBackend;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyValuesTest {
  private final TestCluster cluster = new TestCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void rangesAreFilteredSortedAndLimited() throws Exception {
    TestClient client = cluster.newMember();
    assertThat(
            List.of(
                client.put("b", "1"),
                client.put("a", "3"),
                client.put("c", "2"),
                client.put("b", "4")))
        .containsExactly(2L, 3L, 4L, 5L);
    Map<RangeRequest.Builder, String> cases =
        Map.of(
            prefix(""), "3 [a=3, b=4, c=2]",
            prefix("").setLimit(2), "3 [a=3, b=4] more",
            prefix("").setCountOnly(true), "3 []",
            prefix("").setKeysOnly(true).setSortOrder(RangeRequest.SortOrder.DESCEND),
                "3 [c=, b=, a=]",
            prefix("").setKeysOnly(true).setSortTarget(RangeRequest.SortTarget.VALUE),
                "3 [c=, a=, b=]",
            prefix("").setSortTarget(RangeRequest.SortTarget.CREATE).setLimit(1), "3 [b=4] more",
            prefix("").setMinModRevision(4).setMaxCreateRevision(3), "3 [b=4]",
            prefix("").setRevision(3), "2 [a=3, b=1]",
            get("c").setRangeEnd(Requests.bytes("a")), "0 []");
    cases.forEach(
        (request, expected) -> {
          RangeResponse response = client.range(request);
          List<String> found = response.getKvsList().stream().map(Requests::text).toList();
          assertThat(response.getCount() + " " + found + (response.getMore() ? " more" : ""))
              .isEqualTo(expected);
          assertThat(response.getHeader().getRevision()).isEqualTo(5);
        });
  }

  @Test
  void wrongRequestsGetEtcdsErrorsAndChangeNothing() throws Exception {
    TestClient client = cluster.newMember();
    Map<TxnRequest.Builder, EtcdError> cases =
        Map.of(
            all(put("", "v")), EtcdError.EMPTY_KEY,
            all(put("k", "v").setIgnoreValue(true)), EtcdError.VALUE_PROVIDED,
            all(put("a", "v"), put("k", "").setIgnoreValue(true)), EtcdError.KEY_NOT_FOUND,
            all(put("k", "v").setLease(5)), EtcdError.LEASE_NOT_FOUND,
            all(put("k", "v"), all(deletePrefix(""))), EtcdError.DUPLICATE_KEY,
            all(put("k", "v"), get("k").setRevision(9)), EtcdError.FUTURE_REVISION,
            all(put("k", "v".repeat(1600 << 10))), EtcdError.REQUEST_TOO_LARGE,
            all(put("k".repeat(5000), "v")), EtcdError.REQUEST_TOO_LARGE,
            all(Requests.hundredPuts("a"), Requests.hundredPuts("b"), Requests.hundredPuts("c")),
                EtcdError.TOO_MANY_OPERATIONS,
            all(get("k").setSortOrderValue(9)), EtcdError.INVALID_SORT_OPTION);
    cases.forEach((request, error) -> assertRefused(error, () -> client.transaction(request)));
    assertThat(client.list("")).isEmpty();
    client.put("k", "the key space is open again");
  }

  @Test
  void aRangeIsStreamedInChunks() throws Exception {
    TestClient client = cluster.newMember();
    IntStream.range(0, 5).forEach(i -> client.put("k" + i, "v".repeat(600 << 10)));
    var stream =
        client
            .open("KV/RangeStream", Empty.getDefaultInstance())
            .send(prefix("k").setLimit(4))
            .halfClose();
    RangeResponse.Builder merged = RangeResponse.newBuilder();
    int chunks = 0;
    for (; !merged.hasHeader(); chunks++) {
      merged.mergeFrom(
          stream.next().getUnknownFields().getField(1).getLengthDelimitedList().getFirst());
    }
    assertThat(chunks).isEqualTo(2);
    assertThat(merged.build()).isEqualTo(client.range(prefix("k").setLimit(4)));
  }

  @Test
  void aStreamedRangeIsSortedByATargetWithoutAnOrder() throws Exception {
    TestClient client = cluster.newMember();
    client.put("k1", "b");
    client.put("k2", "a");
    RangeRequest.Builder sorted = prefix("k").setSortTarget(RangeRequest.SortTarget.VALUE);
    var stream = client.open("KV/RangeStream", Empty.getDefaultInstance()).send(sorted).halfClose();

    assertThat(stream.next().getUnknownFields().getField(1).getLengthDelimitedList())
        .containsExactly(client.range(sorted).toByteString());
  }

  @Test
  void aCompactionDropsTheHistoryOfAStoreThatIsTheClientsAlone() throws Exception {
    TestClient client = cluster.newMember();
    long first = client.put("k", "1");
    long second = client.put("k", "2");
    client.compact(second);

    assertRefused(EtcdError.COMPACTED, () -> client.range(get("k").setRevision(first)));
    assertRefused(EtcdError.COMPACTED, () -> client.compact(second));
    assertRefused(EtcdError.FUTURE_REVISION, () -> client.compact(99));
    assertThat(cluster.store().maintenance().compactedRevision()).isEqualTo(first);
    assertThat(
            Requests.events(
                client.watch(Requests.watchPrefix("k").setStartRevision(second)).next()))
        .containsExactly("k=2");
  }

  /// Returns a member whose store loses every commit after so many.
  private TestClient memberThatDiesAfter(int commits) throws SpiException {
    AtomicInteger left = new AtomicInteger(commits);
    StorageBackend dying =
        new ForwardingBackend(cluster.store()) {
          @Override
          public CommitResult commit(Commit commit) throws StorageException {
            if (left.getAndDecrement() <= 0) {
              throw new StorageException(StorageException.Code.NO_LEADER, "cut off");
            }
            return super.commit(commit);
          }
        };
    return cluster.connect(cluster.startServer(dying), TestCluster.ROOT);
  }

  @Test
  void theLockOfADeadMemberIsBroken() throws Exception {
    TestClient client = cluster.newMember();
    client.put("a", "1");
    assertRefused(EtcdError.NO_LEADER, () -> memberThatDiesAfter(1).deletePrefix(""));

    client.put("b", "2");
    assertThat(client.list("")).containsExactly("a=1", "b=2");
  }

  @Test
  void manyKeysAreDeletedAtOneRevisionEvenIfTheMemberDiesHalfway() throws Exception {
    TestClient client = cluster.newMember();
    long lease = client.grant(0, 3600);
    client.put(put("k/z", "v").setLease(lease));
    IntStream.range(0, 6).forEach(i -> client.transaction(Requests.hundredPuts("k/" + i + "/")));
    var watch = client.watch(Requests.watchPrefix(""));

    DeleteRangeResponse deleted = memberThatDiesAfter(3).deletePrefix("k/");

    assertThat(deleted.getDeleted()).isEqualTo(601);
    assertThat(cluster.store().count(StoreKeys.KEYS, ReadOptions.latest())).isBetween(1L, 600L);
    assertThat(client.list("")).isEmpty();
    assertThat(client.range(get("k/z")).getCount()).isZero();
    assertThat(watch.next().getEventsList())
        .hasSize(601)
        .allMatch(event -> event.getKv().getModRevision() == deleted.getHeader().getRevision());

    client.revoke(lease);
    client.put("k/5/5", "again");
    assertThat(Requests.events(watch.next())).containsExactly("k/5/5=again");
    assertThat(client.range(get("k/5/5")).getKvs(0).getVersion()).isEqualTo(1);
    assertThat(cluster.store().count(StoreKeys.KEYS, ReadOptions.latest())).isEqualTo(1);
  }

  @Test
  void aLeaseThatEndsUnderTheLockFailsTheTransactionThatComparedItsKey() throws Exception {
    TestClient client = cluster.newMember();
    long many = client.grant(0, 3600);
    for (int i = 0; i < 3; i++) {
      TxnRequest.Builder puts = Requests.hundredPuts("k/" + i);
      puts.getSuccessBuilderList().forEach(each -> each.getRequestPutBuilder().setLease(many));
      client.transaction(puts);
    }
    long own = client.grant(0, 3600);
    client.put(put("owner", "me").setLease(own));
    AtomicInteger commits = new AtomicInteger();
    StorageBackend member =
        new ForwardingBackend(cluster.store()) {
          @Override
          public CommitResult commit(Commit commit) throws StorageException {
            if (commits.incrementAndGet() == 2) {
              client.revoke(own);
            }
            return super.commit(commit);
          }
        };
    Compare.Builder exists =
        Compare.newBuilder().setResult(Compare.CompareResult.GREATER).setVersion(0);
    TxnRequest.Builder fenced =
        all(put("data", "v"))
            .addCompare(exists.clone().setKey(Requests.bytes("k/")).setRangeEnd(Requests.end("k/")))
            .addCompare(exists.clone().setKey(Requests.bytes("owner")));

    assertThat(
            cluster
                .connect(cluster.startServer(member), TestCluster.ROOT)
                .transaction(fenced)
                .getSucceeded())
        .isFalse();
  }

  @Test
  void aMemberServesNoStaleStateBeforeItReachesTheOthers() throws Exception {
    AtomicBoolean cutOff = new AtomicBoolean(true);
    StorageBackend member =
        new ForwardingBackend(cluster.store()) {
          @Override
          public ReadResult read(Bytes key, ReadOptions options) throws StorageException {
            if (cutOff.get() && options.consistency() == Consistency.LINEARIZABLE) {
              throw new StorageException(StorageException.Code.NO_LEADER, "cut off");
            }
            return super.read(key, options);
          }
        };
    TestClient client = cluster.connect(cluster.startServer(member), TestCluster.ROOT);
    RangeRequest.Builder stale = get("k").setSerializable(true);
    assertRefused(EtcdError.NO_LEADER, () -> client.range(stale));

    cutOff.set(false);
    client.put("k", "v");
    cutOff.set(true);
    assertThat(client.range(stale).getCount()).isEqualTo(1);
  }

  @Test
  void theQuotaRaisesAnAlarmThatLastsUntilItIsCleared() throws Exception {
    cluster.quotaBytes = 1000;
    EtcdServer server = cluster.startServer(cluster.store());
    TestClient client = cluster.connect(server, TestCluster.ROOT);
    client.put("a", "v".repeat(600));
    TestCluster.await(() -> server.bytesInUse() > 600);

    assertRefused(EtcdError.NO_SPACE, () -> client.put("b", "v".repeat(600)));
    assertThat(client.deletePrefix("").getDeleted()).isEqualTo(1);
    TestCluster.await(() -> server.bytesInUse() < 600);
    assertRefused(EtcdError.NO_SPACE, () -> cluster.newMember().put("b", "v"));
    assertRefused(EtcdError.NO_SPACE, () -> client.grant(0, 60));

    AlarmResponse active =
        client.call(
            "Maintenance/Alarm", AlarmRequest.newBuilder(), AlarmResponse.getDefaultInstance());
    client.run(
        "Maintenance/Alarm",
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
            .setAlarm(AlarmType.NOSPACE)
            .setMemberID(active.getAlarms(0).getMemberID()));
    client.put("b", "v".repeat(600));
  }

  @Test
  void clientsWithoutACertificateOfTheCaAreRejected() throws Exception {
    EtcdServer server = cluster.startServer(cluster.store());
    assertThatThrownBy(
            () -> cluster.connect(server, TestCluster.CERTIFICATES.tls("")).put("k", "v"))
        .isInstanceOf(StatusRuntimeException.class);
    assertThat(cluster.connect(server, TestCluster.ROOT).list("")).isEmpty();
  }
}
