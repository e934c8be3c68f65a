package io.binnacle.cluster.rotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.cluster.doctor.ClockOffsets;
import io.binnacle.encryption.SecretsKeyFile;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tck.storage.ReferenceStore;
import io.binnacle.testing.Tier;
import io.binnacle.tls.EtcdPki;
import io.binnacle.tls.HandClock;
import io.binnacle.tls.KeyPairFiles;
import io.binnacle.tls.SharedPkiFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tier.FULL)
class RotationTest {
  @TempDir private Path folder;

  private final HandClock clock = new HandClock(Instant.parse("2026-05-01T00:00:00Z"));
  private final Metrics metrics = new Metrics();
  private final Map<String, Boolean> running = new TreeMap<>();
  private ReferenceStore store = newStore();
  private RotatingServer a;
  private RotatingServer b;

  private static ReferenceStore newStore() {
    ReferenceStore started = new ReferenceStore(System::nanoTime, Duration.ZERO);
    started.start();
    return started;
  }

  @BeforeEach
  void beginCluster() throws Exception {
    a = start("a");
    b = join("b", a);
  }

  @AfterEach
  void close() {
    store.close();
    metrics.close();
  }

  private RotatingServer start(String name) throws Exception {
    running.put(name, true);
    return new RotatingServer(
        folder.resolve(name), new FakeMember(name, store, running), clock, metrics.meters("file"));
  }

  private RotatingServer join(String name, RotatingServer by) throws Exception {
    SharedPkiFiles.write(folder.resolve(name).resolve("pki"), SharedPkiFiles.read(by.pki));
    return start(name);
  }

  private void allEnter(String... phases) throws Exception {
    for (String phase : phases) {
      a.order(phase);
      a.catchUp();
      b.catchUp();
    }
  }

  private static void assertRefused(ThrowingCallable request, String reason) {
    assertThatThrownBy(request)
        .isInstanceOfSatisfying(
            ApiException.class,
            refusal -> {
              assertThat(refusal.status().code()).isEqualTo(409);
              assertThat(refusal.status().message()).contains(reason);
            });
  }

  private static List<String> readyServers(ObjectValue status) {
    return status.items("nodes").stream()
        .map(ObjectValue.class::cast)
        .filter(server -> server.flag("ready"))
        .map(server -> server.text("name").orElseThrow())
        .toList();
  }

  private String storedText() throws Exception {
    return store
        .store()
        .list(KeyRange.prefix(Bytes.utf8("/")), ListOptions.latest())
        .entries()
        .stream()
        .map(Entry::value)
        .map(Bytes::utf8)
        .collect(Collectors.joining());
  }

  private void assertAcceptEachOther(RotatingServer one, RotatingServer other) throws Exception {
    assertThat(one.connectsTo(other)).isTrue();
    assertThat(one.accepts(other.certificates("admin"))).isTrue();
    assertThat(other.accepts(one.certificates("admin"))).isTrue();
  }

  @Test
  void theSwitchWaitsUntilTheClocksAreClose() throws Exception {
    allEnter("start");
    ClockOffsets.Bounds exact = new ClockOffsets.Bounds(0, 0);
    a.clocks =
        new ClockOffsets(Map.of("a", exact, "b", new ClockOffsets.Bounds(-600_100, -599_900)));
    assertRefused(() -> a.order("switch"), "the clock of server b is 600 s behind");
    assertThat(a.status().text("phase")).contains("started");

    a.clocks = new ClockOffsets(Map.of("a", exact, "b", new ClockOffsets.Bounds(-30_100, -29_900)));
    allEnter("switch");
    assertThat(a.status().text("phase")).contains("switched");
  }

  @Test
  void aClusterThatNeverRotatesWritesNothing() throws Exception {
    long revision = store.store().revision(Consistency.LINEARIZABLE);
    a.catchUp();
    assertThat(a.status().text("phase")).contains("none");
    assertThat(store.store().revision(Consistency.LINEARIZABLE)).isEqualTo(revision);
  }

  @Test
  void serversOnePhaseApartTrustEachOtherUntilOldCasAreRemoved() throws Exception {
    RotatingServer removed = join("removed", a);
    running.remove("removed");
    String oldAuthority = KeyPairFiles.pem(a.certificates("ca").getFirst());
    for (String phase : List.of("start", "switch", "finish")) {
      assertThat(a.connectsTo(b)).isTrue();
      assertThat(a.accepts(removed.certificates("admin"))).isTrue();
      a.order(phase);
      a.catchUp();
      assertAcceptEachOther(a, b);
      b.catchUp();
      assertThat(readyServers(a.status())).containsExactly("a", "b");
    }
    assertAcceptEachOther(b, a);
    assertThat(a.accepts(removed.certificates("admin"))).isFalse();
    assertThat(removed.connectsTo(a)).isFalse();
    assertThat(b.dropped).containsOnly(oldAuthority);
    assertThat(SharedPkiFiles.read(a.pki))
        .isEqualTo(SharedPkiFiles.read(b.pki))
        .containsOnlyKeys(SharedPkiFiles.read(removed.pki).keySet());

    allEnter("start", "switch", "finish");
    assertAcceptEachOther(a, b);
  }

  @Test
  void phaseWaitsForEveryServerAndReportsWhichOne() throws Exception {
    assertRefused(() -> a.order("switch"), "no rotation is in progress");
    running.put("b", false);
    a.order("start");
    a.step();
    // Its files are written, but the server does not use them yet.
    assertRefused(() -> a.order("switch"), "yet: a (it has not confirmed yet");
    a.catchUp();
    assertRefused(() -> a.order("switch"), "yet: b (it cannot be reached)");
    assertRefused(() -> a.order("finish"), "rotate switch\" first");

    start("b").catchUp();
    a.order("switch");
    a.catchUp();
    assertRefused(() -> a.order("finish"), "do not use the new CAs yet: b (");
    assertRefused(() -> a.order("start"), "is not finished");
    assertRefused(() -> a.order("cancel"), "can only be finished");

    start("b").catchUp();
    a.order("finish");
    a.catchUp();
    assertRefused(() -> a.order("start"), "have not finished the previous rotation: b (");
  }

  @Test
  void aSharedStoreIsRejected() {
    running.clear();
    assertRefused(() -> a.order("start"), "cannot be rotated on a shared store");
  }

  @Test
  void aRepeatedOrderChangesNothing() throws Exception {
    allEnter("start");
    ObjectValue status = a.status();
    assertThat(b.order("start")).isEqualTo(status);
  }

  @Test
  void serverThatCannotEnterPhaseReportsCauseAndRetries() throws Exception {
    Path file = b.pki.resolve("ca.crt");
    String own = Files.readString(file);
    Files.writeString(file, own + Files.readString(b.pki.resolve("front-proxy-ca.crt")));
    a.order("start");
    a.catchUp();
    assertThatThrownBy(b::step).hasMessageContaining("has several certificates");
    assertRefused(() -> a.order("switch"), "b (" + file + ": has several certificates");

    Files.writeString(file, own);
    b.catchUp();
    assertThat(readyServers(a.status())).containsExactly("a", "b");
  }

  @Test
  void serversJoinInEveryPhase() throws Exception {
    for (String phase : List.of("start", "switch", "finish")) {
      allEnter(phase);
      RotatingServer joined = join(phase, b);
      assertAcceptEachOther(joined, a);
      joined.catchUp();
      assertThat(readyServers(a.status())).contains(phase);
      running.remove(phase);
    }
  }

  @Test
  void aCanceledRotationLeavesTheFilesAsTheyWere() throws Exception {
    Map<String, String> before = SharedPkiFiles.read(a.pki);
    String kubeconfig = Files.readString(a.pki.resolveSibling("admin.kubeconfig"));
    a.order("start");
    a.catchUp();
    allEnter("cancel");
    assertThat(readyServers(a.status())).containsExactly("a", "b");
    assertThat(SharedPkiFiles.read(a.pki)).isEqualTo(before);
    assertThat(a.pki.resolveSibling("admin.kubeconfig")).hasContent(kubeconfig);
    assertThat(a.order("start").text("phase")).contains("started");
  }

  @Test
  void theStoreHasTheNewKeysOnlyEncryptedAndOnlyUntilTheSwitch() throws Exception {
    allEnter("start");
    assertThat(storedText()).contains("sealed").doesNotContain("PRIVATE KEY");
    allEnter("switch");
    assertThat(storedText()).doesNotContain("sealed", "PRIVATE KEY");
  }

  @Test
  void finishWaitsForTheClientsOfTheOldCa() throws Exception {
    List<X509Certificate> old = a.certificates("admin");
    ThrowingCallable finish = () -> a.send("POST", "/finish", "", List.of());
    allEnter("start", "switch");
    assertRefused(finish, "the switch was 0 s ago");
    assertRefused(() -> a.send("POST", "/finish", "unusedFor=0s", old), "your client certificate");

    clock.set(clock.instant().plus(Duration.ofMinutes(11)));
    assertThat(b.accepts(old)).isTrue();
    assertThat(b.accepts(a.certificates("apiserver-kubelet-client"))).isTrue();
    b.catchUp();
    start("b").catchUp();
    assertRefused(finish, "old CA: CN=kubernetes-admin,O=system:masters; issue new");

    clock.set(clock.instant().plus(Duration.ofMinutes(11)));
    assertThat(a.send("POST", "/finish", "", List.of()).text("phase")).contains("finished");
  }

  @Test
  void keysDerivedByOneServerAreKeptOnAll() throws Exception {
    EtcdPki.createCaIfMissing(a.pki);
    SecretsKeyFile.create(b.pki);
    Path etcd = a.pki.resolve("etcd/ca.crt");
    String before = Files.readString(etcd);
    allEnter("start");
    DerivedKey.ETCD_CA.requireAvailable(a.pki);
    assertThatThrownBy(() -> DerivedKey.ETCD_CA.requireAvailable(b.pki))
        .hasMessageStartingWith("--etcd-port: cannot be enabled");

    allEnter("switch", "finish");
    assertThat(etcd).hasContent(before);
    assertThat(SharedPkiFiles.read(a.pki)).isEqualTo(SharedPkiFiles.read(b.pki));
  }

  @Test
  void derivesMissingKeysFromNewCa() throws Exception {
    allEnter("start", "switch");
    assertThat(DerivedKey.presentIn(a.pki)).isEmpty();
    DerivedKey.SECRETS.requireAvailable(a.pki);
  }

  @Test
  void aRotationGoesOnAfterABackupFromBeforeItWasRestored() throws Exception {
    allEnter("start", "switch");
    store.close();
    store = newStore();
    running.clear();
    RotatingServer restored = start("a");
    restored.catchUp();
    assertThat(restored.status().text("phase")).contains("switched");
    restored.order("finish");
    restored.catchUp();
    assertThat(restored.certificates("ca")).hasSize(1);
  }

  @Test
  void aRestoredRotationOfOtherCasIsIgnored() throws Exception {
    allEnter("start");
    running.clear();
    RotatingServer restored = start("restored");
    Map<String, String> before = SharedPkiFiles.read(restored.pki);
    restored.catchUp();
    assertThat(SharedPkiFiles.read(restored.pki)).isEqualTo(before);
    assertThat(restored.status().text("phase")).contains("none");
    restored.order("start");
    restored.catchUp();
    assertThat(readyServers(restored.status())).containsExactly("restored");
  }
}
