package io.binnacle.controllers.volumebinder;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tier.FULL)
class VolumeBinderTest {
  private static final GroupVersionResource CLAIMS = PersistentVolumeClaim.TYPE.resource();
  private static final GroupVersionResource VOLUMES = PersistentVolume.TYPE.resource();
  private static final GroupVersionResource EVENTS = StorageCluster.EVENTS;

  @TempDir static Path directory;
  private static StorageCluster storage;

  @BeforeAll
  static void start() throws Exception {
    storage = StorageCluster.start(directory);
  }

  @AfterAll
  static void stop() {
    storage.close();
  }

  @AfterEach
  void deleteAll() {
    storage.deleteAll();
  }

  @Test
  void bindsAClaimToTheSmallestVolume() {
    storage.createVolume("large", "10Gi", "");
    storage.createVolume("medium", "5Gi", "");
    storage.createVolume("small", "1Gi", "");
    for (String name : List.of("large", "medium", "small")) {
      storage.awaitPhase(VOLUMES, name, "Available");
    }
    ObjectValue created = storage.createClaim("data", "2Gi", "storageClassName: ''");
    storage.awaitPhase(CLAIMS, "data", "Bound");

    ObjectValue claim = storage.cluster().get(CLAIMS, "data");
    assertThat(claim.text("spec", "volumeName")).contains("medium");
    assertThat(claim.text("status", "capacity", "storage")).contains("5Gi");
    assertThat(claim.texts("status", "accessModes")).containsExactly("ReadWriteOnce");
    assertThat(AnyObject.of(claim).annotation("pv.kubernetes.io/bind-completed")).contains("yes");
    assertThat(AnyObject.of(claim).annotation("pv.kubernetes.io/bound-by-controller"))
        .contains("yes");
    ObjectValue volume = storage.cluster().get(VOLUMES, "medium");
    assertThat(PersistentVolume.of(volume).status().phase()).isEqualTo("Bound");
    assertThat(volume.text("spec", "claimRef", "uid")).contains(AnyObject.of(created).uid());
    assertThat(volume.text("spec", "claimRef", "kind")).contains("PersistentVolumeClaim");
    assertThat(AnyObject.of(volume).annotation("pv.kubernetes.io/bound-by-controller"))
        .contains("yes");
  }

  @Test
  void bindsWaitingClaimsWhenVolumesAppear() {
    storage.createClaim("data", "1Gi", "storageClassName: ''");
    storage.awaitEvent("data", "FailedBinding", "no persistent volumes available for this claim");
    storage.createVolume("late", "1Gi", "");
    storage.awaitPhase(CLAIMS, "data", "Bound");

    storage.createClaim("picky", "1Gi", "volumeName: named");
    storage
        .cluster()
        .remains("the claim waits", () -> storage.phase(CLAIMS, "picky").equals("Pending"));
    storage.createVolume("named", "1Gi", "");
    storage.awaitPhase(CLAIMS, "picky", "Bound");
  }

  @Test
  void bindsManyClaimsToDifferentVolumes() {
    int count = 30;
    storage
        .cluster()
        .withoutWaiting(
            () -> {
              for (int i = 0; i < count; i++) {
                storage.createVolume("pv-" + i, "1Gi", "");
                storage.createClaim("claim-" + i, "1Gi", "storageClassName: ''");
              }
            });
    Set<String> used = new HashSet<>();
    for (int i = 0; i < count; i++) {
      storage.awaitPhase(CLAIMS, "claim-" + i, "Bound");
      used.add(
          PersistentVolumeClaim.of(storage.cluster().get(CLAIMS, "claim-" + i))
              .spec()
              .volumeName());
    }
    assertThat(used).hasSize(count);
    assertThat(storage.cluster().list(VOLUMES))
        .allSatisfy(
            volume -> assertThat(PersistentVolume.of(volume).status().phase()).isEqualTo("Bound"));
  }

  @Test
  void keepsReservedVolumesForTheirClaims() {
    storage.createVolume("reserved", "5Gi", "claimRef: {namespace: default, name: owner}");
    storage.createVolume("free", "1Gi", "");
    storage.awaitPhase(VOLUMES, "reserved", "Available");
    storage.awaitPhase(VOLUMES, "free", "Available");
    ObjectValue owner = storage.createClaim("owner", "1Gi", "storageClassName: ''");
    storage.awaitPhase(CLAIMS, "owner", "Bound");
    ObjectValue volume = storage.cluster().get(VOLUMES, "reserved");
    assertThat(volume.text("spec", "claimRef", "uid")).contains(AnyObject.of(owner).uid());
    assertThat(AnyObject.of(volume).annotation("pv.kubernetes.io/bound-by-controller"))
        .as("the user chose it")
        .isEmpty();
  }

  @Test
  void explainsWhyARequestedVolumeCannotBeBound() {
    storage.createVolume("small", "1Gi", "");
    storage.createVolume("taken", "1Gi", "claimRef: {namespace: default, name: somebody}");
    storage.createClaim("large", "5Gi", "volumeName: small");
    storage.awaitEvent("large", "VolumeMismatch", "\"small\": requested PV is too small");
    storage.createClaim("thief", "1Gi", "volumeName: taken");
    storage.awaitEvent(
        "thief", "FailedBinding", "volume \"taken\" already bound to a different claim.");
    assertThat(storage.phase(CLAIMS, "large")).isEqualTo("Pending");
    assertThat(storage.phase(CLAIMS, "thief")).isEqualTo("Pending");
  }

  @Test
  void correctsBindingsThatContradictEachOther() {
    storage.createVolume("right", "1Gi", "");
    ObjectValue owner = storage.createClaim("owner", "1Gi", "volumeName: right");
    storage.awaitPhase(CLAIMS, "owner", "Bound");
    storage.createVolume(
        "wrong",
        "1Gi",
        "claimRef: {namespace: default, name: owner, uid: %s}"
            .formatted(AnyObject.of(owner).uid()));
    storage.awaitPhase(VOLUMES, "wrong", "Available");
    assertThat(storage.cluster().get(VOLUMES, "wrong").at("spec", "claimRef", "uid")).isEmpty();

    storage
        .cluster()
        .create(
            CLAIMS,
            """
                metadata: {name: second, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
                spec:
                  resources: {requests: {storage: 1Gi}}
                  accessModes: [ReadWriteOnce]
                  volumeName: right
                """);
    storage.awaitPhase(CLAIMS, "second", "Lost");
    storage.awaitEvent("second", "ClaimMisbound", "Two claims are bound to the same volume");
  }

  @Test
  void isQuietOnceEverythingIsBound() {
    storage.createVolume("a", "1Gi", "");
    storage.createClaim("bound", "1Gi", "volumeName: a");
    storage.createClaim("waiting", "2Gi", "storageClassName: ''");
    storage.awaitPhase(CLAIMS, "bound", "Bound");
    storage.awaitEvent("waiting", "FailedBinding", "no persistent volumes available");
    List<ObjectValue> before = everything();
    storage.cluster().remains("nothing changes", () -> everything().equals(before));
  }

  private static List<ObjectValue> everything() {
    return Stream.of(CLAIMS, VOLUMES, EVENTS)
        .flatMap(r -> storage.cluster().list(r).stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"1G, fast", "1Gi, typo"})
  void bindsAWaitingClaimWhenAVolumeIsCorrected(String size, String storageClass) {
    storage.createVolume("disk", size, "storageClassName: " + storageClass);
    storage.createClaim("data", "1Gi", "storageClassName: fast");
    assertThat(storage.phase(CLAIMS, "data")).isEqualTo("Pending");

    String correction = "spec: {storageClassName: fast, capacity: {storage: 1Gi}}";
    storage.cluster().patch(VOLUMES, "disk", "", correction);

    assertThat(storage.phase(CLAIMS, "data")).isEqualTo("Bound");
  }

  /// The binding of a pod is not a trigger, so only the retry notices it.
  @Test
  void retriesUnboundClaimsPeriodically() throws SpiException {
    TestCluster cluster = storage.cluster();
    storage.createClass("late", "example.com/disk", "volumeBindingMode: WaitForFirstConsumer");
    storage.createClaim("data", "1Gi", "storageClassName: late");
    for (String name : List.of("a", "b")) {
      cluster.create(
          Pod.TYPE.resource(),
          """
              metadata: {name: %s}
              spec:
                containers: [{name: main, image: none}]
                volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
              """
              .formatted(name));
    }
    cluster.advance(Duration.ofMinutes(1));
    ObjectValue binding = TestCluster.parse("{metadata: {name: a}, target: {name: node}}");
    cluster.client().create(Pod.TYPE.resource(), new ObjectKey("default", "a"), "binding", binding);

    cluster.advance(Duration.ofSeconds(15));

    storage.awaitEvent("data", "WaitForPodScheduled", "waiting for pod b to be scheduled");
  }

  @Test
  void eachRetryRepeatsTheEvent() {
    storage.createClaim("data", "1Gi", "storageClassName: ''");

    storage.cluster().advance(Duration.ofMinutes(1));

    eventually(
        "the Event counts four retries",
        () ->
            storage.cluster().list(EVENTS).stream()
                .anyMatch(event -> event.integer("count").orElse(0L) >= 5));
  }
}
