package io.binnacle.clients.grpc;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;

/// A failed call of a gRPC service, worded as Go's client words it.
public final class GrpcException extends SpiException {
  private final String status;
  private final boolean isUnreachable;

  GrpcException(String status, String description) {
    super(ErrorKind.UNAVAILABLE, "GRPC_" + status, message(status, description));
    this.status = status;
    this.isUnreachable = false;
  }

  /// For a failure on this side, without a response of the service.
  GrpcException(String status, String description, Throwable cause) {
    super(ErrorKind.UNAVAILABLE, "GRPC_" + status, message(status, description), cause);
    this.status = status;
    this.isUnreachable = status.equals("Unavailable");
  }

  static GrpcException unreachable(String service, Throwable cause) {
    return new GrpcException(
        "Unavailable", "cannot call the service at " + service + ": " + cause.getMessage(), cause);
  }

  /// Whether the connection has failed, in contrast to a service that responds with `Unavailable`.
  boolean isUnreachable() {
    return isUnreachable;
  }

  private static String message(String status, String description) {
    return "rpc error: code = " + status + " desc = " + description;
  }

  /// gRPC's name of the error, such as `Unavailable`.
  public String status() {
    return status;
  }
}
