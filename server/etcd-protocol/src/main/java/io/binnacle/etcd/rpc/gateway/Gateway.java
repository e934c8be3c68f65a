package io.binnacle.etcd.rpc.gateway;

import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.etcd.json.GatewaySchema;
import io.binnacle.etcd.message.EtcdError;
import io.grpc.Attributes;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Routes the HTTP requests of the etcd port. Thread-safe.
///
/// A request below `/v3/` becomes a [JsonServerCall] of the same handler that gRPC calls. The
/// gateway therefore has no authentication or authorization of its own.
public final class Gateway {
  private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

  /// As etcd: the largest request, and half a megabyte for what comes with it. Applies to gRPC too.
  public static final int MAX_MESSAGE_BYTES = 2 << 20;

  /// The most requests at a time, including open streams.
  static final int MAX_REQUESTS = 10_000;

  /// The memory for JSON that has been received but not decoded yet, for all requests together.
  static final int MAX_BUFFERED_BYTES = 64 << 20;

  /// Responds to a GET of a path outside `/v3/`. Can block.
  @FunctionalInterface
  public interface Probe {
    GatewayResponse get(Map<String, List<String>> parameters);
  }

  private record Target(GatewaySchema.Route route, ServerMethodDefinition<?, ?> method) {}

  private final Map<String, Target> targets = new HashMap<>();
  private final Map<String, Probe> probes;
  private final List<String> metadataNames;
  private final Executor decoder;
  private final Semaphore requests = new Semaphore(MAX_REQUESTS);
  private final Semaphore bufferedBytes = new Semaphore(MAX_BUFFERED_BYTES);
  private volatile boolean stopping;

  /// @param probes by path
  /// @param metadataNames the gRPC metadata that the services read
  /// @param decoder decodes large requests, which would hold up the other clients of an event loop
  public Gateway(
      List<ServerServiceDefinition> services,
      Map<String, Probe> probes,
      List<String> metadataNames,
      Executor decoder) {
    this.decoder = decoder;
    this.probes = HashTables.copyOf(probes);
    this.metadataNames = List.copyOf(metadataNames);
    for (GatewaySchema.Route route : GatewaySchema.routes()) {
      for (ServerServiceDefinition service : services) {
        ServerMethodDefinition<?, ?> method = service.getMethod(route.method());
        if (method != null) {
          targets.put(route.path(), new Target(route, method));
        }
      }
    }
  }

  /// Serves a connection that speaks HTTP/1.
  public void serveHttp1(Channel channel, Attributes connection) {
    Http1Connection.install(this, channel, connection);
  }

  /// Serves those streams of a gRPC connection that are not gRPC calls.
  public void serveHttp2(Http2ConnectionHandler grpc, Attributes connection) {
    Http2Streams.install(this, grpc, connection);
  }

  /// Whether a call came through the gateway.
  public static boolean isJson(ServerCall<?, ?> call) {
    return call instanceof JsonServerCall<?, ?>;
  }

  /// Rejects new requests.
  public void shutdown() {
    stopping = true;
  }

  /// Waits until no request is running, or the timeout has passed.
  public void awaitIdle(Duration timeout) throws InterruptedException {
    if (requests.tryAcquire(MAX_REQUESTS, timeout.toNanos(), TimeUnit.NANOSECONDS)) {
      requests.release(MAX_REQUESTS);
    }
  }

  void serve(Exchange exchange) {
    if (stopping) {
      exchange.respond(GatewayResponse.error(EtcdError.STOPPED.status()));
      return;
    }
    if (!requests.tryAcquire()) {
      exchange.respond(GatewayResponse.error(EtcdError.TOO_MANY_REQUESTS.status()));
      return;
    }
    exchange.onClose(requests::release);
    Optional<GatewayResponse> rejection = BrowserGuard.rejection(exchange.request());
    if (rejection.isPresent()) {
      exchange.respond(rejection.get());
      return;
    }
    try {
      GoUrl url = GoUrl.parseRequestUri(exchange.request().target());
      String path = url.escapedPath().replaceFirst("^/v3beta/", "/v3/");
      if (path.startsWith("/v3/")) {
        call(exchange, path);
      } else {
        probe(exchange, url);
      }
    } catch (GoUrl.Malformed e) {
      exchange.respond(GatewayResponse.text(400, "400 Bad Request"));
    }
  }

  private void call(Exchange exchange, String path) {
    Target target = targets.get(path);
    if (target == null) {
      exchange.respond(GatewayResponse.error(Status.NOT_FOUND.withDescription("Not Found")));
    } else if (!exchange.request().method().equals("POST")) {
      exchange.respond(
          GatewayResponse.error(Status.UNIMPLEMENTED.withDescription("Method Not Allowed")));
    } else {
      JsonRequestReader.startCall(
          exchange,
          target.route(),
          target.method(),
          exchange.request().metadata(metadataNames),
          bufferedBytes,
          decoder);
    }
  }

  private void probe(Exchange exchange, GoUrl url) {
    Probe probe = probes.get(url.escapedPath());
    if (probe == null) {
      exchange.respond(GatewayResponse.text(404, "404 page not found\n"));
    } else if (!exchange.request().method().equals("GET")) {
      exchange.respond(GatewayResponse.text(405, "Method Not Allowed\n").with("allow", "GET"));
    } else {
      Thread.ofVirtual()
          .name("etcd-probe")
          .start(
              () -> {
                GatewayResponse response = run(probe, url);
                exchange.execute(() -> exchange.respond(response));
              });
    }
  }

  private static GatewayResponse run(Probe probe, GoUrl url) {
    try {
      return probe.get(url.parameters());
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).addKeyValue("path", url.escapedPath()).log("etcd request failed");
      return GatewayResponse.text(500, "internal error; see the server log for details\n");
    }
  }
}
