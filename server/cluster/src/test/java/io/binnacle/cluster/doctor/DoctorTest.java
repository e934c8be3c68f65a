package io.binnacle.cluster.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.json.Json;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.tck.storage.ReferenceStore;
import io.binnacle.testing.Polling;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Three servers of a shared store exchange their reports.
@Timeout(120)
class DoctorTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final ReferenceStore store = new ReferenceStore(System::nanoTime, Duration.ZERO);
  private final List<String> servers = new CopyOnWriteArrayList<>(List.of("a", "b", "c"));
  private final TestServer a = new TestServer("a", store, servers, LONG, true);
  private final TestServer b = new TestServer("b", store, servers, LONG, true);
  private final TestServer c = new TestServer("c", store, servers, LONG, true);

  @BeforeEach
  void start() {
    store.start();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private <T> T whileAllRespond(Callable<T> action) throws Exception {
    FutureTask<T> task = new FutureTask<>(action);
    Thread.startVirtualThread(task);
    Polling.eventually(
        () -> {
          for (TestServer server : List.of(a, b, c)) {
            server.reporter.respondIfRequested();
          }
          return task.isDone();
        });
    return task.get();
  }

  /// Returns whether the step wrote to the store.
  private boolean step(TestServer server) throws Exception {
    long before = revision();
    return whileAllRespond(
        () -> {
          server.monitor.step();
          return revision() > before;
        });
  }

  private long revision() throws StorageException {
    return store.revision(Consistency.LINEARIZABLE);
  }

  private static List<String> messages(TestServer server) {
    return server.doctor.examine().diagnosis().findings().stream().map(Finding::message).toList();
  }

  @Test
  void everyServerLearnsOfTheProblemsOfTheOthers() throws Exception {
    a.settings = new SharedSettings(Map.of("authorizers", Set.of("rbac")), "key", Map.of());
    c.settings = new SharedSettings(Map.of("authorizers", Set.of("always-allow")), "key", Map.of());
    c.findings = List.of(Check.DISK.warning("low disk", "add space"));
    c.moveClock(Duration.ofMinutes(-10));

    Diagnosis found = whileAllRespond(a.doctor::surveyAndDiagnose);

    assertThat(found.findings())
        .extracting(
            finding ->
                finding.severity().id()
                    + " "
                    + finding.check()
                    + " "
                    + finding.server().orElse("-"))
        .containsExactly("critical clock-skew c", "warning disk c", "warning settings -");
    assertThat(b.doctor.examine().diagnosis()).isEqualTo(found);
    assertThat(Json.readStored(Json.tree(found), Diagnosis.class)).isEqualTo(found);
  }

  @Test
  void theCauseOfAFindingIsNotStored() throws Exception {
    Finding failing = Check.WEBHOOK.warning("calls fail", "fix it");
    c.findings = List.of(failing.causedBy("cannot parse password=hunter2"));
    c.reporter.reportChanges();

    assertThat(a.doctor.examine().diagnosis().findings()).containsExactly(failing.onServer("c"));
    assertThat(c.doctor.examine().diagnosis().findings())
        .containsExactly(c.findings.getFirst().onServer("c"));
  }

  @Test
  void showsWhichServersHaveYetToAdoptTheRecordedVersion() throws Exception {
    VersionRecord.propose(store, KubernetesRelease.of("1.37"));
    a.settings = serving("1.37", "A=true");
    b.settings = serving("1.37");
    c.settings = serving("1.36", "B=true");

    Diagnosis found = whileAllRespond(a.doctor::surveyAndDiagnose);

    assertThat(found.findings())
        .extracting(finding -> finding.server().orElse("-") + ": " + finding.message())
        .containsExactly(
            "-: the servers differ in --feature-gates: A=true only on a",
            "c: the server serves Kubernetes 1.36, but the store records 1.37");
    ReportedVersions kubernetes = found.kubernetes().orElseThrow();
    assertThat(kubernetes.version()).isEqualTo("1.37");
    assertThat(kubernetes.servers())
        .extracting(server -> server.name() + " " + server.version() + " " + server.featureGates())
        .containsExactly("a 1.37 [A=true]", "b 1.37 []", "c 1.36 [B=true]");
    assertThat(Json.readStored(Json.tree(found), Diagnosis.class)).isEqualTo(found);
  }

  private static SharedSettings serving(String version, String... gates) {
    return new SharedSettings(
        Map.of("the Kubernetes version", Set.of(version), "--feature-gates", Set.of(gates)),
        "key",
        Map.of());
  }

  @Test
  void aServerThatDoesNotReportIsUnknownAndItsOldReportIsIgnored() throws Exception {
    c.findings = List.of(Check.DISK.warning("low disk", "add space"));
    c.reporter.reportChanges();
    assertThat(messages(a)).containsExactly("low disk");

    new TestServer("a", store, servers, Duration.ZERO, true).doctor.surveyAndDiagnose();
    b.reporter.respondIfRequested();

    assertThat(messages(a)).singleElement().asString().startsWith("server c does not report");
    c.reporter.respondIfRequested();
    assertThat(messages(a)).containsExactly("low disk");
  }

  @Test
  void aClusterAtRestWritesOnlyForChangesAndOnceAnHour() throws Exception {
    b.findings = List.of(Check.DISK.warning("900 MiB free", "add space"));
    assertThat(step(a)).as("at startup").isTrue();
    assertThat(step(b)).as("at startup").isTrue();

    b.findings = List.of(Check.DISK.warning("899 MiB free", "add space"));
    assertThat(step(a)).isFalse();
    assertThat(step(b)).isFalse();

    b.findings = List.of(Check.DISK.critical("9 MiB free", "add space"));
    assertThat(step(b)).isTrue();
    assertThat(messages(a)).containsExactly("9 MiB free");

    for (TestServer server : List.of(a, b, c)) {
      server.moveClock(Duration.ofHours(1));
      server.nanos.addAndGet(Duration.ofHours(1).toNanos());
    }
    assertThat(step(b)).as("a follower").isFalse();
    assertThat(step(a)).as("the leader").isTrue();
  }

  @Test
  void aServerWhoseClockIsSetMeasuresAgain() throws Exception {
    assertThat(step(c)).isTrue();
    c.moveClock(Duration.ofHours(2));
    assertThat(step(c)).isTrue();
    assertThat(messages(a)).singleElement().asString().contains("of server c", "ahead of");

    c.moveClock(Duration.ofHours(-2));
    assertThat(step(c)).isTrue();
    assertThat(messages(a)).isEmpty();
  }

  @Test
  void aSingleServerAndAStoreOnlyClusterWriteNothingByDefault() throws Exception {
    assertThat(step(new TestServer("a", store, servers, LONG, false))).isFalse();

    servers.retainAll(List.of("a"));
    long before = revision();
    assertThat(step(a)).isFalse();
    assertThat(a.doctor.surveyAndDiagnose().findings()).isEmpty();
    assertThat(revision()).isEqualTo(before);
  }

  @Test
  void aSurveyDeletesTheReportsOfFormerServers() throws Exception {
    new TestServer("gone", store, servers, LONG, true).reporter.reportChanges();
    whileAllRespond(a.doctor::surveyAndDiagnose);
    assertThat(new ReportStore(store).reports()).containsOnlyKeys("a", "b", "c");
  }

  @Test
  void aFailedReloadIsCriticalOnEveryServer() throws Exception {
    c.findings = List.of(FileChecks.failedReload(Path.of("tokens.csv"), "line 1: hunter2"));
    c.reporter.reportChanges();

    Diagnosis found = a.doctor.examine().diagnosis();

    assertThat(found.worst()).contains(Severity.CRITICAL);
    assertThat(found.toString()).contains("cannot reload tokens.csv").doesNotContain("hunter2");
  }

  @Test
  void aCriticalProblemOfOneServersStoreIsShownOnceEverywhere() throws Exception {
    a.problems = List.of(StorageProblem.critical("data-differs", "c differs", "replace it"));
    a.reporter.reportChanges();

    assertThat(messages(a)).containsExactly("c differs");
    assertThat(messages(b)).containsExactly("c differs");
  }
}
