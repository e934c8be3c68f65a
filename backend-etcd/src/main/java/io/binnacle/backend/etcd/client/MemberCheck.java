package io.binnacle.backend.etcd.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageLimits;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Checks that an etcd member can hold the store. Writes nothing. Thread-safe.
final class MemberCheck {
  /// The largest commit of the SPI, with room for its conditions and the key prefix.
  private static final int MAX_REQUEST_BYTES = 10 << 20;

  /// What etcd's gRPC server accepts in addition to `--max-request-bytes`.
  private static final int GRPC_OVERHEAD_BYTES = 512 << 10;

  /// In earlier releases, a progress notification can overtake events or get lost.
  private static final int[] MIN_VERSION = {3, 5, 13};

  private static final Pattern VERSION = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})\\.(\\d{1,6})");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /// A busy server or a slow link needs long for the largest request.
  static final Duration LIMITS_TIMEOUT = Duration.ofMinutes(1);

  private final ByteString key;
  private final AtomicInteger limitChecks = new AtomicInteger();

  /// The ID of the first cluster that responded; 0 until then.
  private final AtomicLong clusterId = new AtomicLong();

  /// @param key a key that the client may read
  MemberCheck(ByteString key) {
    this.key = key;
  }

  /// Returns why the member cannot be used; empty if it can.
  ///
  /// @throws StatusException if the member does not respond
  Optional<String> problem(ManagedChannel channel) throws StatusException {
    StatusResponse status = call(channel, Rpc.STATUS, StatusRequest.getDefaultInstance(), TIMEOUT);
    if (!isSupported(status.getVersion())) {
      return Optional.of(
          "version " + status.getVersion() + " is not supported; upgrade to etcd 3.5.13 or later");
    }
    long id = status.getHeader().getClusterId();
    long first = clusterId.updateAndGet(known -> known == 0 ? id : known);
    if (id != first) {
      return Optional.of(
          "it belongs to the etcd cluster %x, but this server uses %x; list the members of one cluster, and restart the server"
              .formatted(id, first));
    }
    if (!hasSufficientLimits(channel)) {
      return Optional.of(
          "its request limits are too low; start every etcd member with --max-request-bytes=%d --max-txn-ops=%d"
              .formatted(MAX_REQUEST_BYTES, StorageLimits.COMMIT_CHANGES));
    }
    return Optional.empty();
  }

  private boolean hasSufficientLimits(ManagedChannel channel) throws StatusException {
    limitChecks.incrementAndGet();
    try {
      return accepts(channel, mostOperations()) && accepts(channel, largestRequest());
    } finally {
      limitChecks.decrementAndGet();
    }
  }

  /// Whether a member has responded, and its limits are still being checked.
  boolean isCheckingLimits() {
    return limitChecks.get() > 0;
  }

  static boolean isSupported(String version) {
    Matcher numbers = VERSION.matcher(version);
    return numbers.lookingAt()
        && Arrays.compare(
                IntStream.rangeClosed(1, 3).map(n -> Integer.parseInt(numbers.group(n))).toArray(),
                MIN_VERSION)
            >= 0;
  }

  private TxnRequest mostOperations() {
    Compare compare = Compare.newBuilder().setKey(key).build();
    return TxnRequest.newBuilder()
        .addAllCompare(Collections.nCopies(StorageLimits.COMMIT_CHANGES, compare))
        .build();
  }

  /// A transaction without writes does not enter the Raft log, so only the limit of the gRPC server
  /// applies to it. A write of this size could raise the NOSPACE alarm.
  private TxnRequest largestRequest() {
    int framing = key.size() + 32;
    byte[] value = new byte[MAX_REQUEST_BYTES + GRPC_OVERHEAD_BYTES - framing];
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.VALUE)
                .setValue(UnsafeByteOperations.unsafeWrap(value)))
        .build();
  }

  private static boolean accepts(ManagedChannel channel, TxnRequest request)
      throws StatusException {
    try {
      call(channel, Rpc.TXN, request, LIMITS_TIMEOUT);
      return true;
    } catch (StatusException e) {
      if (EtcdErrors.rejection(e.getStatus())
          .filter(failure -> failure.reason() == Code.TOO_LARGE)
          .isPresent()) {
        return false;
      }
      throw e;
    }
  }

  private static <Q, R> R call(ManagedChannel channel, Rpc<Q, R> rpc, Q request, Duration timeout)
      throws StatusException {
    return UnaryCall.start(channel, rpc, request, new Metadata(), Deadline.after(timeout)).await();
  }
}
