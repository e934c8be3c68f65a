package io.binnacle.cluster.maintenance;

import static io.binnacle.cluster.maintenance.StoreMaintenanceHandlerTest.object;
import static io.binnacle.cluster.maintenance.StoreMaintenanceHandlerTest.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScrubHandlerTest {
  private final FakeBackend storage = new FakeBackend();
  private final Queue<Runnable> running = new ArrayDeque<>();
  private final PathHandler handler =
      new ScrubHandler(storage, running::add, new Random(1)).routes();

  private String start() {
    return object(handler.answer(request("POST", ScrubHandler.PATH, "")).orElseThrow())
        .text("id")
        .orElseThrow();
  }

  private String scrub() {
    String id = start();
    running.remove().run();
    return id;
  }

  private ObjectValue progress(String id) {
    return object(handler.answer(request("GET", ScrubHandler.PATH + "/" + id, "")).orElseThrow());
  }

  private void assertFails(String id, int code) {
    assertThatThrownBy(() -> progress(id))
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.status().code()).isEqualTo(code));
  }

  @Test
  void requestsShareARunningScrubAndDoNotWaitForIt() {
    String id = start();

    assertThat(start()).isEqualTo(id);
    assertThat(running).hasSize(1);
    assertThat(progress(id).flag("finished")).isFalse();
    assertThat(progress(id).has("problems")).isFalse();

    running.remove().run();
    assertThat(progress(id).flag("finished")).isTrue();
  }

  @Test
  void aResultOutlastsSomeLaterScrubs() {
    storage.damage = List.of(new FileProblem("log", "it is missing", false));
    String first = scrub();
    storage.damage = List.of();

    for (int i = 0; i < ScrubHandler.KEPT_RESULTS; i++) {
      assertThat(progress(first).objects("problems").getFirst().text("file")).contains("log");
      assertThat(progress(scrub()).objects("problems")).isEmpty();
    }
    assertFails(first, 404);
  }

  @ParameterizedTest
  @CsvSource({"UNSUPPORTED, 501", "CLOSED, 503"})
  void aFailedScrubIsAnError(StorageException.Code reason, int code) {
    storage.failure = Optional.of(new StorageException(reason, "no scrub"));

    assertFails(scrub(), code);
  }
}
