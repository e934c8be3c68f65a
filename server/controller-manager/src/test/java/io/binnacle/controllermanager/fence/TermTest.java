package io.binnacle.controllermanager.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.binnacle.apimachinery.codec.LargeStackThread;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.controllermanager.time.VirtualThreadScope;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageLimits;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ForwardingStore;
import io.binnacle.tck.storage.ReferenceStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Unless a test changes it, every server considers itself the leader, as a paused one does.
class TermTest {
  private final ReferenceStore store = new ReferenceStore(System::nanoTime, Duration.ZERO);
  private final AtomicBoolean isLeader = new AtomicBoolean(true);

  @BeforeEach
  void start() {
    store.start();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  private TermKey.Candidate candidate(String server) {
    return new TermKey.Candidate(server, store, isLeader::get);
  }

  private static Term begin(TermKey key) throws StorageException {
    return key.tryBegin(key.readIfLeader().orElseThrow()).orElseThrow();
  }

  private Term begin(String server) throws StorageException {
    return begin(TermKey.ofLease("jobs", candidate(server)));
  }

  private static Commit create(String key) {
    return Commit.create(Bytes.utf8(key), Bytes.utf8("value"));
  }

  private Optional<Entry> read(String key) throws StorageException {
    return store.read(Bytes.utf8(key), ReadOptions.latest()).entry();
  }

  private void assertAccepted(WriteFence fence, String key) throws StorageException {
    assertThat(fence.commit(store, create(key))).isInstanceOf(CommitResult.Committed.class);
  }

  private void assertRejected(WriteFence fence, Commit commit) throws StorageException {
    assertThatThrownBy(() -> fence.commit(store, commit))
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.status().code()).isEqualTo(503))
        .hasMessageContaining("this server is no longer the leader");
    assertThat(read(commit.changes().getFirst().key().utf8())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, StorageLimits.COMMIT_CHANGES - 1, StorageLimits.COMMIT_CHANGES})
  void onlyTheNewestTermWrites(int conditions) throws Exception {
    Commit commit =
        new Commit(
            IntStream.range(0, conditions)
                .mapToObj(i -> Condition.absent(Bytes.utf8("/" + i)))
                .toList(),
            List.of(new Change.Put(Bytes.utf8("/pod"), Bytes.utf8("value"), 0)),
            Deadline.usual());
    Term old = begin("a");
    AtomicBoolean isNotified = new AtomicBoolean();
    old.onEnd(() -> isNotified.set(true));
    Term current = begin("b");

    assertRejected(old, commit);
    assertThat(isNotified).isTrue();
    assertThat(current.commit(store, commit)).isInstanceOf(CommitResult.Committed.class);
  }

  @Test
  void anOrdinaryConflictKeepsTheTermAndHidesItsCondition() throws Exception {
    Term term = begin("a");
    assertAccepted(term, "/pod");
    assertThat(term.commit(store, create("/pod"))).isEqualTo(store.commit(create("/pod")));
    assertThat(term.hasEnded()).isFalse();
  }

  @Test
  void leasesHaveIndependentTerms() throws Exception {
    Term jobs = begin("a");
    begin(TermKey.ofLease("scheduler", candidate("b")));
    assertAccepted(jobs, "/pod");
  }

  @Test
  void aCandidateThatWasPausedCannotDeposeItsSuccessor() throws Exception {
    TermKey paused = TermKey.ofLease("jobs", candidate("a"));
    TermKey.Reading reading = paused.readIfLeader().orElseThrow();
    Term successor = begin("b");
    assertThat(paused.tryBegin(reading)).isEmpty();
    assertAccepted(successor, "/pod");
  }

  @Test
  void aServerThatKnowsOfAnotherLeaderDoesNotWriteEvenIfThatLeaderBeginsNoTerm() throws Exception {
    Term term = begin("a");
    isLeader.set(false);
    assertRejected(term, create("/pod"));
    assertThat(TermKey.ofLease("jobs", candidate("a")).readIfLeader()).isEmpty();
  }

  @Test
  void controllersRunOnAFullStore() throws Exception {
    Store full =
        new ForwardingStore(store) {
          @Override
          public CommitResult commit(Commit commit) throws StorageException {
            throw new StorageException(StorageException.Code.NO_SPACE, "full");
          }
        };
    Term term = begin(TermKey.ofLease("jobs", new TermKey.Candidate("a", full, isLeader::get)));
    assertAccepted(term, "/pod");
    begin("b");
    assertRejected(term, create("/another"));
  }

  /// Every later release must write these keys to depose a server of this one.
  @Test
  void theKeysHoldTheNameOfTheServer() throws Exception {
    begin("a");
    begin(TermKey.ofServerControllers(candidate("b")));
    assertThat(read("/binnacle/terms/leases/jobs").orElseThrow().value().utf8()).isEqualTo("a");
    assertThat(read("/binnacle/terms/server-controllers").orElseThrow().value().utf8())
        .isEqualTo("b");
  }

  @Test
  void deposedServerControllersWaitBeforeTheyBeginAnotherTerm() throws Exception {
    AtomicLong now = new AtomicLong();
    ServerControllerFence a = new ServerControllerFence(candidate("a"), now::get);
    ServerControllerFence b = new ServerControllerFence(candidate("b"), now::get);
    assertRejected(a, create("/early"));
    assertThat(a.isLeader()).isTrue();
    assertThat(b.isLeader()).isTrue();

    assertRejected(a, create("/deposed"));
    assertThat(a.isLeader()).isFalse();
    assertThat(a.isLeader()).isFalse();
    assertAccepted(b, "/rightful");

    now.addAndGet(ServerControllerFence.BACKOFF.toNanos());
    assertThat(a.isLeader()).isTrue();
    assertAccepted(a, "/reelected");
  }

  @Test
  void aFenceAppliesToTheTasksOfItsScopeAndToNothingElse() throws Exception {
    Term old = begin("a");
    begin("b");
    Store fenced = new FencedStore(store);
    old.guardTasks(new VirtualThreadScope(ServerTime.system()))
        .run(
            tasks ->
                tasks.start(
                    () -> {
                      try {
                        fenced.commit(create("/pod"));
                      } catch (StorageException | ApiException rejected) {
                        // The assertions below cover the outcome.
                      }
                    }));
    assertThat(old.hasEnded()).isTrue();
    assertThat(fenced.commit(create("/pod"))).isInstanceOf(CommitResult.Committed.class);
  }

  /// A deeply nested object is written on such a thread.
  @Test
  void theFenceFollowsARequestToALargeStack() throws Exception {
    Term old = begin("a");
    begin("b");
    Function<Commit, Throwable> write =
        old.guard(
            commit ->
                LargeStackThread.run(
                    () -> catchThrowable(() -> new FencedStore(store).commit(commit))));

    assertThat(write.apply(create("/claim"))).hasMessageContaining("no longer the leader");
    assertThat(read("/claim")).isEmpty();
  }
}
