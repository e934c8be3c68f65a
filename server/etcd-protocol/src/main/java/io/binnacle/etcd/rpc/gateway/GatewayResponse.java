package io.binnacle.etcd.rpc.gateway;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.grpc.Status;
import java.util.HashMap;
import java.util.Map;

/// A short response that is sent in one piece.
///
/// @param headers by lowercase names
public record GatewayResponse(int status, Map<String, String> headers, String body) {
  static final Map<String, String> JSON = Map.of("content-type", "application/json");

  public static GatewayResponse json(Value body) {
    return new GatewayResponse(200, JSON, body.toJson());
  }

  public static GatewayResponse text(int status, String body) {
    return new GatewayResponse(
        status,
        Map.of("content-type", "text/plain; charset=utf-8", "x-content-type-options", "nosniff"),
        body);
  }

  /// Returns the response to a call that failed.
  static GatewayResponse error(Status status) {
    GatewayResponse response =
        new GatewayResponse(httpStatus(status), JSON, describe(status).toJson());
    return status.getCode() == Status.Code.UNAUTHENTICATED
        ? response.with("www-authenticate", String.valueOf(status.getDescription()))
        : response;
  }

  /// Returns the last line of a stream that failed. Its status applies if it is also the first.
  static GatewayResponse streamError(Status status) {
    return new GatewayResponse(
        httpStatus(status), JSON, ObjectValue.of("error", describe(status)).toJson() + "\n");
  }

  GatewayResponse with(String header, String value) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(header, value);
    return new GatewayResponse(status, HashTables.copyOf(all), body);
  }

  private static ObjectValue describe(Status status) {
    ObjectValue error = ObjectValue.of("code", Value.of(status.getCode().value()));
    String message = status.getDescription();
    return message == null ? error : error.with("message", Value.of(message));
  }

  private static int httpStatus(Status status) {
    return switch (status.getCode()) {
      case OK -> 200;
      case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND -> 404;
      case ALREADY_EXISTS, ABORTED -> 409;
      case RESOURCE_EXHAUSTED -> 429;
      case CANCELLED -> 499;
      case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
      case UNIMPLEMENTED -> 501;
      case UNAVAILABLE -> 503;
      case DEADLINE_EXCEEDED -> 504;
    };
  }
}
