package io.binnacle.aggregation;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.clients.http.CompleteResponse;
import io.binnacle.discovery.RemoteVersion.OpenApi2;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Fetches the parts of a server's OpenAPI documents that describe one API. Confined to one thread,
/// and to one APIService.
final class OpenApiDownload {
  private static final String INDEX = "/openapi/v3";
  private static final String VERSION_2 = "/openapi/v2";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long MAX_RESPONSE_BYTES = 64 << 20;
  private static final UserInfo USER = UserInfo.of("system:aggregator");

  private final ServerConnections connections;

  /// The hash of the last OpenAPI 2 document, and the API's part of it.
  private Optional<CachedPart> cached = Optional.empty();

  private record CachedPart(String hash, Optional<OpenApi2> part) {}

  OpenApiDownload(ServerConnections connections) {
    this.connections = connections;
  }

  /// Returns the path of the API's OpenAPI 3 document with its hash; empty if the server has none.
  ///
  /// @throws SpiException if the server does not answer
  Optional<String> findOpenApi3Path(RemoteApiService apiService) throws SpiException {
    CompleteResponse response = get(apiService, INDEX);
    if (response.status() != 200) {
      return Optional.empty();
    }
    String path = INDEX + apiService.path();
    return read(response)
        .flatMap(index -> index.text("paths", apiService.path().substring(1), "serverRelativeURL"))
        // Ignores the address of any other document, which would mislead clients.
        .filter(address -> address.equals(path) || address.startsWith(path + "?"));
  }

  /// Returns the API's part of the OpenAPI 2 document; empty if the server has none.
  ///
  /// @throws SpiException if the server does not answer
  Optional<OpenApi2> fetchOpenApi2(RemoteApiService apiService) throws SpiException {
    List<Header> condition =
        cached.map(last -> List.of(new Header("If-None-Match", last.hash()))).orElse(List.of());
    CompleteResponse response = get(apiService, VERSION_2, condition.toArray(Header[]::new));
    if (response.status() == 304 && cached.isPresent()) {
      return cached.get().part();
    }
    cached = Optional.empty();
    if (response.status() != 200) {
      return Optional.empty();
    }
    Optional<OpenApi2> part =
        read(response).flatMap(document -> OpenApi2.of(OpenApi2Filter.of(document, apiService)));
    response.header("ETag").ifPresent(hash -> cached = Optional.of(new CachedPart(hash, part)));
    return part;
  }

  private CompleteResponse get(RemoteApiService apiService, String path, Header... more)
      throws SpiException {
    List<Header> headers = new ArrayList<>(DiscoveryProbe.headers(USER));
    headers.add(new Header("Accept", "application/json"));
    headers.addAll(List.of(more));
    InetSocketAddress address = connections.address(apiService.service());
    return connections.of(apiService).get(path, headers, address, MAX_RESPONSE_BYTES, TIMEOUT);
  }

  private static Optional<ObjectValue> read(CompleteResponse response) {
    try {
      return JsonReader.read(response.body()) instanceof ObjectValue document
          ? Optional.of(document)
          : Optional.empty();
    } catch (MalformedException e) {
      return Optional.empty();
    }
  }
}
