package io.binnacle.etcd.rpc.gateway;

import io.grpc.Attributes;
import io.grpc.Metadata;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The head of a request, in either version of HTTP.
///
/// @param target the path and the query
/// @param headers returns the first value of a header, by its lowercase name
/// @param connection what gRPC calls on the same connection would get, including the client
record GatewayRequest(
    String method,
    String target,
    Function<String, Optional<String>> headers,
    Attributes connection) {

  Optional<String> header(String name) {
    return headers.apply(name);
  }

  /// Returns gRPC metadata from the headers `Grpc-Metadata-NAME` and `Authorization`.
  Metadata metadata(List<String> names) {
    Metadata metadata = new Metadata();
    for (String name : names) {
      header("grpc-metadata-" + name)
          .or(() -> name.equals("authorization") ? header(name) : Optional.empty())
          .ifPresent(
              value ->
                  metadata.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
    }
    return metadata;
  }
}
