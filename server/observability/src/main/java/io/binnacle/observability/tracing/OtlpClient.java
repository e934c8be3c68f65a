package io.binnacle.observability.tracing;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.clients.grpc.GrpcClient;
import io.binnacle.clients.grpc.GrpcException;
import io.binnacle.clients.http.OutboundException;
import io.binnacle.clients.http.PersistentClient;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.storage.Deadline;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Sends spans to a collector of OpenTelemetry, by OTLP over gRPC or HTTP. Blocks.
@FunctionalInterface
interface OtlpClient {
  Duration TIMEOUT = Duration.ofSeconds(10);
  long MAX_RESPONSE_BYTES = 1 << 20;

  /// Sends an `ExportTraceServiceRequest`, and returns why the collector has not taken it; empty if
  /// it has.
  Optional<String> export(byte[] request);

  /// @param url as [TracingConfiguration#collector] has it
  static OtlpClient at(URI url) {
    return switch (url.getScheme()) {
      case "http" -> byHttp(url);
      case "unix" -> byGrpc(UnixDomainSocketAddress.of(url.getPath()));
      default -> byGrpc(hostAndPort(url));
    };
  }

  private static InetSocketAddress hostAndPort(URI url) {
    return HostAndPort.ofUrl(url.toString(), /* defaultPort= */ 0).orElseThrow().unresolved();
  }

  private static OtlpClient byGrpc(SocketAddress address) {
    GrpcClient client = new GrpcClient(address, TIMEOUT);
    return request -> {
      try {
        client.call("/opentelemetry.proto.collector.trace.v1.TraceService/Export", request);
        return Optional.empty();
      } catch (GrpcException e) {
        return Optional.of(String.valueOf(e.getMessage()));
      }
    };
  }

  private static OtlpClient byHttp(URI url) {
    PersistentClient client =
        new PersistentClient(url.getAuthority(), Optional.empty(), () -> hostAndPort(url));
    List<Header> headers = List.of(new Header("Content-Type", "application/x-protobuf"));
    return request -> {
      try {
        int status =
            client
                .post(
                    url.getRawPath(), headers, request, MAX_RESPONSE_BYTES, Deadline.after(TIMEOUT))
                .status();
        return status / 100 == 2
            ? Optional.empty()
            : Optional.of("the collector responded with status " + status);
      } catch (OutboundException e) {
        return Optional.of(e.message());
      }
    };
  }
}
