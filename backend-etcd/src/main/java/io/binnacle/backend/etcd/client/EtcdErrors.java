package io.binnacle.backend.etcd.client;

import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.grpc.Status;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Classifies the failures of calls. etcd distinguishes most of its errors only by their text.
final class EtcdErrors {
  private static final String NO_LEADER = "etcdserver: no leader";
  private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";

  /// The errors after which nothing was applied, and which every member would return.
  private static final Map<String, Code> REJECTIONS =
      Map.of(
          "etcdserver: mvcc: required revision has been compacted", Code.COMPACTED,
          "etcdserver: mvcc: required revision is a future revision", Code.FUTURE_REVISION,
          "etcdserver: requested lease not found", Code.LEASE_NOT_FOUND,
          "etcdserver: too large lease TTL", Code.TOO_LARGE,
          "etcdserver: request is too large", Code.TOO_LARGE,
          "etcdserver: too many operations in txn request", Code.TOO_LARGE,
          "etcdserver: corrupt cluster", Code.CORRUPT);

  /// The errors that a member returns before it proposes a write.
  private static final Set<String> NOT_PROPOSED =
      Set.of(
          NO_LEADER, "etcdserver: too many requests", "etcdserver: rpc not supported for learner");

  private EtcdErrors() {}

  /// Returns the failure if etcd has rejected the request, so that a retry cannot help.
  static Optional<StorageException> rejection(Status status) {
    String text = describe(status);
    Code code = exceedsMessageSize(status) ? Code.TOO_LARGE : REJECTIONS.get(text);
    if (code != null) {
      return Optional.of(new StorageException(code, text));
    }
    if (isDenied(status)) {
      return Optional.of(
          StorageException.lasting(
              Code.NO_LEADER,
              text + "; grant etcd's root role to the user of the client certificate"));
    }
    return Optional.empty();
  }

  private static boolean isDenied(Status status) {
    return status.getCode() == Status.Code.PERMISSION_DENIED
        || status.getCode() == Status.Code.UNAUTHENTICATED
        || "etcdserver: user name is empty".equals(status.getDescription());
  }

  /// Whether etcd's gRPC server has dropped the request because of its size.
  static boolean exceedsMessageSize(Status status) {
    return status.getCode() == Status.Code.RESOURCE_EXHAUSTED
        && describe(status).contains("received message larger than max");
  }

  static boolean wasNotProposed(Status status) {
    return NOT_PROPOSED.contains(describe(status));
  }

  static boolean hasNoLeader(Status status) {
    return NO_LEADER.equals(status.getDescription());
  }

  static boolean hasNoSpace(Status status) {
    return NO_SPACE.equals(status.getDescription());
  }

  /// Returns etcd's message, or the cause of a failed connection.
  static String describe(Status status) {
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      return "no response in time";
    }
    String text = Objects.requireNonNullElse(status.getDescription(), status.getCode().name());
    for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
      text = Objects.requireNonNullElse(cause.getMessage(), text);
    }
    return text.lines().findFirst().orElse("");
  }
}
