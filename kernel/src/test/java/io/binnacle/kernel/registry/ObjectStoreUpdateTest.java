package io.binnacle.kernel.registry;

import static io.binnacle.kernel.registry.RegistryFixture.GIZMOS;
import static io.binnacle.kernel.registry.RegistryFixture.failure;
import static io.binnacle.kernel.registry.RegistryFixture.gizmo;
import static io.binnacle.kernel.registry.RegistryFixture.key;
import static io.binnacle.kernel.registry.RegistryFixture.soon;
import static io.binnacle.kernel.registry.RegistryFixture.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.time.ShortTimeout;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectStoreUpdateTest {
  private RegistryFixture fixture;

  @BeforeEach
  void start() throws Exception {
    fixture = new RegistryFixture();
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private Optional<ObjectVersion> update(Function<Optional<ObjectVersion>, UpdateAction> change) {
    return fixture.store.update(GIZMOS, key("a/x"), change, soon());
  }

  private static UpdateAction append(Optional<ObjectVersion> current, String more) {
    return new UpdateAction.Put(
        gizmo("a/x", true, current.map(RegistryFixture::text).orElse("") + more));
  }

  @ParameterizedTest
  @CsvSource({"Update, 1000000, 1", "Update, 1600000, 0", "Apply, 1600000, 1"})
  void managersAreDroppedWhenTheObjectCouldNotBeSentBackWithThem(
      String operation, int length, int keptManagers) {
    String text = "x".repeat(length);
    ObjectValue manager =
        ObjectValue.builder()
            .put("operation", operation)
            .put("fieldsV1", ObjectValue.of("f:" + text, ObjectValue.empty()))
            .build();
    ObjectValue object =
        gizmo("a/x", true, text).withAt(ListValue.of(manager), "metadata", "managedFields");
    ObjectVersion written = update(_ -> new UpdateAction.Put(object)).orElseThrow();
    assertThat(written.value().items("metadata", "managedFields").size()).isEqualTo(keptManagers);
    assertThat(stored().length()).isEqualTo(length);
  }

  /// Creates the object and waits until the cache has it.
  private long create(String text) {
    long revision = fixture.create("a/x", text).revision();
    assertThat(stored()).isEqualTo(text);
    return revision;
  }

  private long putThroughAnotherServer(long expectedRevision, String text) throws StorageException {
    Bytes json = Bytes.wrap(JsonWriter.write(gizmo("a/x", true, text)));
    Commit commit = Commit.replace(StorageKeys.key(GIZMOS, key("a/x")), expectedRevision, json);
    return ((CommitResult.Committed) fixture.backend.commit(commit)).revision();
  }

  private String stored() {
    return text(fixture.store.get(GIZMOS, key("a/x"), "", soon()).orElseThrow());
  }

  /// Lets somebody else write just before the next commit.
  private void beatenOnceBy(Runnable other) {
    fixture.backend.beforeCommit =
        () -> {
          fixture.backend.beforeCommit = () -> {};
          other.run();
        };
  }

  @Test
  void aDeletionReturnsTheStoredJsonWithItsOwnRevision() {
    ObjectVersion created = fixture.create("ns/a", "1");

    ObjectVersion deleted =
        fixture
            .store
            .updateAgain(GIZMOS, created, _ -> new UpdateAction.Delete(created.value()), soon())
            .orElseThrow();

    assertThat(deleted.stored()).isSameAs(created.stored());
    assertThat(deleted.revision()).isGreaterThan(created.revision());
    assertThat(deleted.value().text("metadata", "resourceVersion"))
        .contains(Long.toString(deleted.revision()));
  }

  @Test
  void aDeletionReturnsALastStateThatWasNeverStored() {
    fixture.create("ns/a", "1");

    ObjectVersion deleted =
        fixture
            .store
            .update(
                GIZMOS, key("ns/a"), _ -> new UpdateAction.Delete(gizmo("ns/a", true, "2")), soon())
            .orElseThrow();

    assertThat(deleted.stored()).isEqualTo(Bytes.wrap(gizmo("ns/a", true, "2").toJsonBytes()));
  }

  /// Whatever wrote it: one object must not take all others along.
  @Test
  void anObjectThatCannotBeReadHoldsUpNoOthers() throws Exception {
    long revision = create("first");
    Bytes place = Bytes.utf8(ObjectStore.keyOf(GIZMOS, key("a/x")));
    fixture.backend.commit(Commit.replace(place, revision, Bytes.utf8("{")));

    assertThat(text(fixture.create("a/y", "other"))).isEqualTo("other");
    assertThat(fixture.list(new ListVersion.Latest(), "a"))
        .containsExactly("a/x=first", "a/y=other");
    assertThatThrownBy(() -> update(current -> append(current, "second")))
        .hasMessageContaining("stored");
  }

  @Test
  void anExistingObjectCannotBeCreated() {
    create("first");
    Status status = failure(() -> fixture.create("a/x", "second"));
    assertThat(status.code()).isEqualTo(409);
    assertThat(status.reason()).isEqualTo("AlreadyExists");
    assertThat(status.message()).isEqualTo("gizmos \"x\" already exists");
    assertThat(stored()).isEqualTo("first");
  }

  @Test
  void aConflictingUpdateRetriesFromTheNewState() {
    create("0");
    beatenOnceBy(() -> fixture.put("a/x", true, "0+other"));
    List<String> seen = new ArrayList<>();
    ObjectVersion written =
        update(
                current -> {
                  seen.add(text(current.orElseThrow()));
                  return append(current, "+mine");
                })
            .orElseThrow();
    assertThat(seen).containsExactly("0", "0+other");
    assertThat(text(written)).isEqualTo("0+other+mine");
    assertThat(stored()).isEqualTo("0+other+mine");
  }

  @Test
  void anUpdateThatConflictsWithADeletionFindsNoObject() {
    create("0");
    beatenOnceBy(() -> fixture.delete("a/x"));
    List<Boolean> seen = new ArrayList<>();
    Status status =
        failure(
            () ->
                update(
                    current -> {
                      seen.add(current.isPresent());
                      if (current.isEmpty()) {
                        throw ApiErrors.notFound(GIZMOS.address(), "x");
                      }
                      return append(current, "+mine");
                    }));
    assertThat(seen).containsExactly(true, false);
    assertThat(status.code()).isEqualTo(404);
  }

  @Test
  void aConflictingRemovalIsRetried() {
    create("0");
    beatenOnceBy(() -> fixture.put("a/x", true, "protected"));
    Optional<ObjectVersion> kept =
        update(
            current ->
                text(current.orElseThrow()).equals("protected")
                    ? new UpdateAction.None()
                    : new UpdateAction.Delete(current.get().value()));
    assertThat(kept).map(RegistryFixture::text).contains("protected");
    assertThat(stored()).isEqualTo("protected");
  }

  @Test
  void aRemovalReturnsTheLastState() {
    long created = create("0");
    ObjectVersion last =
        update(current -> new UpdateAction.Delete(gizmo("a/x", true, "last"))).orElseThrow();
    assertThat(text(last)).isEqualTo("last");
    assertThat(last.revision()).isGreaterThanOrEqualTo(created);
    assertThat(fixture.store.get(GIZMOS, key("a/x"), "", soon())).isEmpty();
  }

  @Test
  void noneOfManyConcurrentUpdatesIsLost() throws Exception {
    create("");
    int writers = 8;
    int each = 50;
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < writers; i++) {
      threads.add(
          Thread.startVirtualThread(
              () -> {
                for (int n = 0; n < each; n++) {
                  update(current -> append(current, "+"));
                }
              }));
    }
    for (Thread thread : threads) {
      assertThat(thread.join(Duration.ofSeconds(10))).isTrue();
    }
    assertThat(stored()).isEqualTo("+".repeat(writers * each));
  }

  /// The cache may trail: what it holds must not be the reason for a refusal.
  @Test
  void aRejectionOfAnOldStateIsRetriedOnTheNewest() throws Exception {
    long old = create("0");
    fixture.backend.holdFeed();
    long newest = putThroughAnotherServer(old, "1");
    List<Long> seen = new ArrayList<>();
    update(
        current -> {
          seen.add(current.orElseThrow().revision());
          if (current.get().revision() != newest) {
            throw ApiErrors.modified(GIZMOS.address(), "x");
          }
          return append(current, "+mine");
        });
    assertThat(seen).containsExactly(old, newest);
    fixture.backend.releaseFeed();
    assertThat(stored()).isEqualTo("1+mine");

    fixture.backend.holdFeed();
    putThroughAnotherServer(newest + 1, "2");
    AtomicInteger calls = new AtomicInteger();
    Status refused =
        failure(
            () ->
                update(
                    current -> {
                      calls.incrementAndGet();
                      throw ApiErrors.modified(GIZMOS.address(), "x");
                    }));
    assertThat(refused.code()).isEqualTo(409);
    assertThat(refused.message())
        .isEqualTo(
            "Operation cannot be fulfilled on gizmos \"x\": the object has been modified;"
                + " please apply your changes to the latest version and try again");
    assertThat(calls).hasValue(2);
    fixture.backend.releaseFeed();
    assertThat(stored()).isEqualTo("2");
  }

  @Test
  void anUpdateStartsFromTheLastWriteOfThisServerWhileTheCacheLags() {
    create("0");
    fixture.backend.holdFeed();
    fixture.put("a/x", true, "1");
    List<String> seen = new ArrayList<>();
    update(
        current -> {
          seen.add(text(current.orElseThrow()));
          return append(current, "+mine");
        });
    fixture.backend.releaseFeed();
    assertThat(seen).containsExactly("1");
  }

  @Test
  void anObjectThatTheCacheLacksIsNeverTreatedAsMissing() {
    fixture.backend.holdFeed();
    assertThat(text(fixture.create("a/x", "first"))).isEqualTo("first");
    List<String> seen = new ArrayList<>();
    update(
        current -> {
          seen.add(current.map(RegistryFixture::text).orElse("missing"));
          return append(current, "+mine");
        });
    fixture.backend.releaseFeed();
    assertThat(seen).containsExactly("first");
    assertThat(stored()).isEqualTo("first+mine");
  }

  @Test
  void aNoOpIsConfirmedOnTheNewestState() throws Exception {
    long old = create("same");
    fixture.backend.holdFeed();
    putThroughAnotherServer(old, "different");
    Optional<ObjectVersion> written =
        update(
            current ->
                text(current.orElseThrow()).equals("same")
                    ? new UpdateAction.None()
                    : new UpdateAction.Put(gizmo("a/x", true, "same")));
    fixture.backend.releaseFeed();
    assertThat(written).map(RegistryFixture::text).contains("same");
    assertThat(stored()).isEqualTo("same");
  }

  @Test
  void aNoOpUsesNoRevision() throws Exception {
    long before = create("0");
    assertThat(update(current -> new UpdateAction.None()))
        .map(ObjectVersion::revision)
        .contains(before);
    assertThat(fixture.backend.revision(Consistency.LINEARIZABLE)).isEqualTo(before);
  }

  @Test
  void anUpdateThatAlwaysConflictsTimesOut() throws Exception {
    create("0");
    AtomicInteger writes = new AtomicInteger();
    ThreadLocal<Boolean> inside = ThreadLocal.withInitial(() -> false);
    fixture.backend.beforeCommit =
        () -> {
          if (!inside.get()) {
            inside.set(true);
            fixture.put("a/x", true, "other " + writes.incrementAndGet());
            inside.set(false);
          }
        };
    ShortTimeout.retryUntil(
        "the update is retried before its deadline",
        Duration.ofSeconds(1),
        time -> {
          int before = writes.get();
          Deadline deadline = Deadline.after(time);
          Status status =
              failure(
                  () ->
                      fixture.store.update(
                          GIZMOS, key("a/x"), current -> append(current, "+mine"), deadline));
          // Either way the update is not stored: the store rejects a commit after its deadline.
          assertThat(status.code()).isIn(503, 504);
          assertThat(status.details().orElseThrow().retryAfterSeconds()).isEqualTo(1);
          assertThat(deadline.passed()).as("the deadline has passed").isTrue();
          return writes.get() - before > 1;
        });
    assertThat(stored()).isEqualTo("other " + writes.get());
  }

  @ParameterizedTest
  @CsvSource({
    "NO_LEADER,503,ServiceUnavailable",
    "CLOSED,503,ServiceUnavailable",
    "TIMEOUT,503,ServiceUnavailable",
    "INDETERMINATE,504,Timeout",
    "NO_SPACE,507,InsufficientStorage",
    "TOO_LARGE,413,RequestEntityTooLarge",
    "CORRUPT,500,InternalError",
  })
  void storeFailuresKeepTheirKind(StorageException.Code code, int expected, String reason) {
    fixture.backend.beforeCommit =
        () -> {
          throw new StorageException(code, "because");
        };
    Status status = failure(() -> fixture.create("a/x", "0"));
    assertThat(status.code()).isEqualTo(expected);
    assertThat(status.reason()).isEqualTo(reason);
    assertThat(status.message()).contains("because");
  }
}
