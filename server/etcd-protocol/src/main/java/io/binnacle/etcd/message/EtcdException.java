package io.binnacle.etcd.message;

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

  public Status status() {
    return status;
  }
}
