package io.binnacle.apis.core.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apis.allocation.Allocation;
import io.binnacle.apis.allocation.StoredAllocations;
import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import java.time.Clock;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ServiceAllocationRepairTest {
  private static final String ADDRESSES = "/apis/networking.k8s.io/v1/ipaddresses";
  private static final ObjectKey SERVICE = new ObjectKey("ns", "s");

  private final EngineFixture engine;
  private final StoredAllocations allocations;
  private final ServiceAllocationRepair repair;

  ServiceAllocationRepairTest() throws Exception {
    engine = new EngineFixture();
    allocations =
        new StoredAllocations(
            engine.store, EngineFixture.CATALOG, Clock.systemUTC(), new Random(8));
    repair =
        new ServiceAllocationRepair(
            EngineFixture.CATALOG, engine.store, () -> true, Clock.systemUTC(), new Random(7));
    assertThat(
            engine
                .send(
                    "POST /api/v1/namespaces/ns/services",
                    """
                    {"metadata":{"name":"s"},
                     "spec":{"type":"NodePort","clusterIP":"10.96.0.10",
                             "ports":[{"port":80,"nodePort":30080}]}}
                    """)
                .code())
        .isEqualTo(201);
  }

  @AfterEach
  void close() {
    engine.close();
  }

  private static Allocation address(String address) {
    return new Allocation(Allocation.Type.IP_ADDRESS, address);
  }

  private static Allocation port(String port) {
    return new Allocation(Allocation.Type.NODE_PORT, port);
  }

  private Optional<ObjectVersion> stored(Allocation allocation) {
    return engine.store.get(
        allocations.resource(allocation.type()),
        StoredAllocations.key(allocation),
        "",
        Deadline.usual());
  }

  private Optional<ObjectKey> owner(Allocation allocation) {
    return stored(allocation).map(ObjectVersion::value).flatMap(StoredAllocations::owner);
  }

  @Test
  void keepsAllocationsInUse() {
    repair.repair();
    repair.repair();
    assertThat(owner(address("10.96.0.10"))).contains(SERVICE);
    assertThat(owner(port("30080"))).contains(SERVICE);
  }

  /// Older members of a cluster make the claim first, and may be killed then.
  @Test
  void freesAllocationsUnusedForTwoRounds() {
    ObjectKey gone = new ObjectKey("ns", "gone");
    allocations.create(address("10.96.0.11"), gone);
    allocations.create(port("30081"), gone);
    repair.repair();
    assertThat(owner(address("10.96.0.11"))).contains(gone);
    repair.repair();
    assertThat(stored(address("10.96.0.11"))).isEmpty();
    assertThat(stored(port("30081"))).isEmpty();
  }

  @Test
  void keepsManuallyCreatedAllocations() {
    assertThat(
            engine
                .send(
                    "POST " + ADDRESSES,
                    """
                    {"metadata":{"name":"10.96.0.12"},
                     "spec":{"parentRef":{"group":"example.com","resource":"gateways","name":"g"}}}
                    """)
                .code())
        .isEqualTo(201);
    repair.repair();
    repair.repair();
    assertThat(stored(address("10.96.0.12"))).isPresent();
  }

  @Test
  void restoresMissingAllocationsOfAService() {
    engine.send("DELETE " + ADDRESSES + "/10.96.0.10");
    remove(port("30080"));
    repair.repair();
    assertThat(owner(address("10.96.0.10"))).contains(SERVICE);
    assertThat(owner(port("30080"))).contains(SERVICE);
  }

  private void remove(Allocation allocation) {
    // A consistent read: the watch cache may not have it yet.
    ObjectVersion last = stored(allocation).orElseThrow();
    engine.store.update(
        allocations.resource(allocation.type()),
        StoredAllocations.key(allocation),
        _ -> new UpdateAction.Delete(last.value()),
        Deadline.usual());
  }

  /// Nobody else may get the address in the minutes until the next round.
  @Test
  void anIpAddressThatIsDeletedWhileInUseIsThereAgain() {
    ObjectVersion last = stored(address("10.96.0.10")).orElseThrow();
    engine.send("DELETE " + ADDRESSES + "/10.96.0.10");
    repair.restore(last);
    assertThat(owner(address("10.96.0.10"))).contains(SERVICE);

    engine.send("DELETE /api/v1/namespaces/ns/services/s");
    assertThat(engine.send("GET /api/v1/namespaces/ns/services/s").code()).isEqualTo(404);
    repair.restore(last);
    assertThat(stored(address("10.96.0.10"))).isEmpty();
  }

  @Test
  void repairsAnIpAddressWithTheWrongParent() {
    engine.send("DELETE " + ADDRESSES + "/10.96.0.10");
    allocations.create(address("10.96.0.10"), new ObjectKey("ns", "other"));
    repair.repair();
    repair.repair();
    assertThat(owner(address("10.96.0.10"))).contains(SERVICE);
  }

  @Test
  void doesNotRepairAnObjectReplacedMeanwhile() {
    String uid = Metadata.uid(stored(address("10.96.0.10")).orElseThrow().value());
    engine.send("DELETE " + ADDRESSES + "/10.96.0.10");
    allocations.create(address("10.96.0.10"), SERVICE);
    assertThat(repair.correct(address("10.96.0.10"), uid, Set.of())).isFalse();
    assertThat(repair.correct(address("10.96.0.10"), uid, Set.of(SERVICE))).isFalse();
    assertThat(owner(address("10.96.0.10"))).contains(SERVICE);
  }

  @Test
  void restoresRemovedLabels() {
    engine.patch(
        ADDRESSES + "/10.96.0.10",
        "{\"metadata\":{\"labels\":{\"ipaddress.kubernetes.io/managed-by\":null}}}");
    repair.repair();
    repair.repair();
    assertThat(engine.send("GET " + ADDRESSES + "/10.96.0.10").body().object("metadata", "labels"))
        .hasValueSatisfying(labels -> assertThat(labels.names()).hasSize(2));
  }
}
