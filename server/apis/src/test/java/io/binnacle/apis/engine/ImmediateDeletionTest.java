package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.kernel.exchange.ClientConnection;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.value.ObjectValue;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A pod without a grace period is stored with its deletionTimestamp before it is removed.
class ImmediateDeletionTest {
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String POD = PODS + "/p";

  /// Runs once, when the pod is marked but not yet removed.
  private Runnable betweenCommits = () -> {};

  private final EngineFixture engine =
      new EngineFixture(
          new EngineClient.OpenAdmission() {
            @Override
            public void validate(AdmissionRequest request, OperationRequest origin) {
              if (request.oldObject().filter(ImmediateDeletionTest::isMarked).isPresent()) {
                Runnable step = betweenCommits;
                betweenCommits = () -> {};
                step.run();
              }
            }
          });

  ImmediateDeletionTest() throws Exception {}

  @AfterEach
  void stop() {
    engine.close();
  }

  private static boolean isMarked(ObjectValue pod) {
    return pod.text("metadata", "deletionTimestamp").isPresent();
  }

  private Answer create(String node) {
    return engine.send(
        "POST " + PODS,
        """
        {"metadata":{"name":"p"},"spec":{"nodeName":"%s","containers":[{"name":"c","image":"i"}]}}
        """
            .formatted(node));
  }

  @ParameterizedTest
  @CsvSource({"'', ''", "n, ?gracePeriodSeconds=0"})
  void watchersSeeThePodTerminate(String node, String query) throws Exception {
    String version = create(node).text("metadata", "resourceVersion");

    assertThat(isMarked(engine.send("DELETE " + POD + query).body())).isTrue();

    assertThat(engine.watch(PODS + "?watch=true&timeoutSeconds=60&resourceVersion=" + version, 2))
        .allMatch(event -> isMarked(event.object("object").orElseThrow()))
        .extracting(event -> event.text("type").orElseThrow())
        .containsExactly("MODIFIED", "DELETED");
  }

  /// Without that time, a controller's cache usually skips the marked pod.
  @Test
  void aClientsDeletionLeavesWatchersTimeToSeeTheMark() {
    ClientConnection remote =
        new ClientConnection() {
          @Override
          public String host() {
            return "localhost";
          }

          @Override
          public void onDisconnect(Runnable action) {}
        };
    RawRequest deletion =
        new RawRequest(
            "DELETE",
            POD,
            Query.none(),
            Headers.none(),
            RequestBody.none(),
            InetAddress.getLoopbackAddress(),
            List.of(),
            remote);
    // The first deletions are slow in any case.
    for (int i = 0; i < 10; i++) {
      create("");
      // A deletion starts from the cache, which this read brings up to date.
      assertThat(engine.send("GET " + POD).code()).isEqualTo(200);
      AtomicLong marked = new AtomicLong();
      AtomicLong removing = new AtomicLong();
      engine.store.onWritten((_, _) -> marked.compareAndSet(0, System.nanoTime()));
      betweenCommits = () -> removing.set(System.nanoTime());

      assertThat(EngineClient.handle(deletion, engine.dispatcher()).status()).isEqualTo(200);
      assertThat(Duration.ofNanos(removing.get() - marked.get()))
          .isGreaterThanOrEqualTo(Duration.ofMillis(10));
    }
  }

  @Test
  void aPreconditionOnTheVersionDoesNotStopTheRemoval() {
    String version = create("").text("metadata", "resourceVersion");

    engine.send("DELETE " + POD, "{\"preconditions\":{\"resourceVersion\":\"" + version + "\"}}");

    assertThat(engine.send("GET " + POD).code()).isEqualTo(404);
  }

  @Test
  void aDryRunStoresNothing() {
    Answer created = create("");

    assertThat(isMarked(engine.send("DELETE " + POD + "?dryRun=All").body())).isTrue();

    assertThat(engine.send("GET " + POD).body()).isEqualTo(created.body());
  }

  @Test
  void theNextDeletionFinishesAnInterruptedOne() {
    create("");
    betweenCommits =
        () -> {
          throw ApiErrors.badRequest("interrupted");
        };
    assertThat(engine.send("DELETE " + POD).code()).isEqualTo(400);
    assertThat(isMarked(engine.send("GET " + POD).body())).isTrue();

    assertThat(engine.send("DELETE " + POD).code()).isEqualTo(200);

    assertThat(engine.send("GET " + POD).code()).isEqualTo(404);
  }

  @Test
  void aSuccessorWithTheSameNameIsNotRemoved() {
    String uid = create("").text("metadata", "uid");
    betweenCommits =
        () -> {
          engine.send("DELETE " + POD);
          create("successor");
        };

    assertThat(engine.send("DELETE " + POD).text("metadata", "uid")).isEqualTo(uid);

    assertThat(engine.send("GET " + POD).text("spec", "nodeName")).isEqualTo("successor");
  }

  @Test
  void aFullStoreDoesNotPreventTheDeletion() throws Exception {
    create("");
    engine.backend.maintenance().quota(1);
    assertThat(engine.patch(POD, "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}").code())
        .isEqualTo(507);

    assertThat(engine.send("DELETE " + POD).code()).isEqualTo(200);

    assertThat(engine.send("GET " + POD).code()).isEqualTo(404);
  }
}
