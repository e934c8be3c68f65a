package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/// The base class of the test groups of [StorageContract]: opens a store for each test, and has
/// short methods to call it. The timeout ends tests that hang; it does not judge speed.
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ContractGroup {
  static final KeyRange ALL = KeyRange.all();

  /// The lease ID of keys without a lease.
  static final long NO_LEASE = 0;

  private @Nullable StorageFixture fixture;
  private @Nullable StorageBackend backend;

  abstract StorageFixture newFixture();

  @BeforeEach
  void openStore() throws SpiException {
    StorageFixture testFixture = newFixture();
    fixture = testFixture;
    backend = testFixture.open();
  }

  @AfterEach
  void closeStore() {
    if (fixture != null) {
      fixture.close();
    }
  }

  StorageFixture fixture() {
    if (fixture == null) {
      throw new IllegalStateException("no fixture");
    }
    return fixture;
  }

  StorageBackend backend() {
    if (backend == null) {
      throw new IllegalStateException("no store");
    }
    return backend;
  }

  Store store() {
    return backend().store();
  }

  boolean supports(Capability capability) {
    return backend().capabilities().contains(capability);
  }

  void crashAndReopen() throws SpiException {
    fixture().crash();
    backend = fixture().reopen();
  }

  static Bytes bytes(String text) {
    return Bytes.utf8(text);
  }

  static KeyRange prefix(String prefix) {
    return KeyRange.prefix(bytes(prefix));
  }

  static Change.Put putting(String key, String value) {
    return putting(bytes(key), bytes(value));
  }

  static Change.Put putting(Bytes key, Bytes value) {
    return new Change.Put(key, value, NO_LEASE);
  }

  static Change.Delete deleting(String key) {
    return new Change.Delete(bytes(key));
  }

  static Commit commitOf(List<Condition> conditions, Change... changes) {
    return new Commit(conditions, List.of(changes), Deadline.usual());
  }

  /// Applies changes without conditions.
  CommitResult.Committed commit(Change... changes) throws StorageException {
    return assertCommitted(store().commit(commitOf(List.of(), changes)));
  }

  /// Puts a key without a condition; returns the revision.
  long put(String key, String value) throws StorageException {
    return commit(putting(key, value)).revision();
  }

  long delete(String key) throws StorageException {
    return commit(deleting(key)).revision();
  }

  static CommitResult.Committed assertCommitted(CommitResult result) {
    assertThat(result).isInstanceOf(CommitResult.Committed.class);
    return (CommitResult.Committed) result;
  }

  static CommitResult.Conflict assertConflict(CommitResult result) {
    assertThat(result).isInstanceOf(CommitResult.Conflict.class);
    return (CommitResult.Conflict) result;
  }

  Optional<Entry> get(String key) throws StorageException {
    return store().read(bytes(key), ReadOptions.latest()).entry();
  }

  Entry entry(String key) throws StorageException {
    return get(key).orElseThrow(() -> new AssertionError(key + " does not exist"));
  }

  Optional<String> valueAt(String key, long revision) throws StorageException {
    return store()
        .read(bytes(key), ReadOptions.at(revision))
        .entry()
        .map(entry -> entry.value().utf8());
  }

  long revision() throws StorageException {
    return store().revision(Consistency.LINEARIZABLE);
  }

  /// Returns the options of a list of all entries, with their values, in one page.
  static ListOptions unlimited(ReadOptions read) {
    return new ListOptions(read, 0, /* keysOnly= */ false);
  }

  static List<String> keys(Page page) {
    return page.entries().stream().map(entry -> entry.key().utf8()).toList();
  }

  /// Fails unless `call` throws a [StorageException] with the code; returns the exception.
  static StorageException assertRefused(StorageException.Code code, ThrowingCallable call) {
    Throwable thrown = catchThrowable(call);
    assertThat(thrown).isInstanceOf(StorageException.class);
    StorageException failure = (StorageException) thrown;
    assertThat(failure.reason()).as(failure.getMessage()).isEqualTo(code);
    return failure;
  }

  /// Starts a watch.
  ///
  /// @param after the revision after which it begins; an empty store is at revision 1
  RecordingWatch watch(KeyRange range, long after) throws StorageException {
    return watch(range, after, WatchOptions.usual());
  }

  RecordingWatch watch(KeyRange range, long after, WatchOptions options) throws StorageException {
    return RecordingWatch.of(store(), range, after, options);
  }

  static WatchOptions withBuffer(int batches) {
    return new WatchOptions(/* previous= */ true, Duration.ofSeconds(5), batches);
  }
}
