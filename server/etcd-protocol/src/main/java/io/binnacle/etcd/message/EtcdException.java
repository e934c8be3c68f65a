package io.binnacle.etcd.message;

import io.binnacle.apimachinery.error.ApiException;
import io.grpc.Status;

/// The refusal of a request, with the status that the client gets.
public final class EtcdException extends Exception {
  private final transient Status status;

  public EtcdException(Status status) {
    super(
        status.getDescription(),
        null,
        /* enableSuppression= */ false,
        /* writableStackTrace= */ false);
    this.status = status;
  }

  /// An error for which etcd has no code, such as those of locks and elections.
  public static EtcdException unknown(String message) {
    return new EtcdException(Status.UNKNOWN.withDescription(message));
  }

  public static EtcdException unimplemented(String message) {
    return new EtcdException(Status.UNIMPLEMENTED.withDescription(message));
  }

  /// The memory budget has no room for a response, whose size is known only after a write.
  public static EtcdException noMemory(ApiException cause) {
    return new EtcdException(
        Status.RESOURCE_EXHAUSTED.withDescription(
            "etcdserver: cannot build the response, but a write may have been applied: "
                + cause.getMessage()));
  }

  public Status status() {
    return status;
  }
}
