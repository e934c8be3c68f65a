package io.binnacle.server.formation;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.clients.http.CompleteResponse;
import io.binnacle.clients.http.OutboundException;
import io.binnacle.clients.http.PersistentClient;
import io.binnacle.clients.http.TlsParameters;
import io.binnacle.cluster.formation.FormationNetwork;
import io.binnacle.cluster.formation.ServerState;
import io.binnacle.cluster.join.ClusterSecret;
import io.binnacle.cluster.join.FormationEndpoint;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.TlsClient;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends requests to the [FormationEndpoint]s of other servers. Thread-safe.
public final class FormationClient implements FormationNetwork {
  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  /// The other end is not authenticated until its response has been read.
  private static final int LARGEST_RESPONSE = 4 << 20;

  private static final int MAX_CLIENTS = 64;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final List<Header> HEADERS =
      List.of(new Header("User-Agent", "binnacle"), new Header("Content-Type", "application/json"));

  private final Path secretFile;
  private final TlsClient tls;
  private final BoundedCache<HostAndPort, PersistentClient> clients =
      new BoundedCache<>(MAX_CLIENTS);

  public FormationClient(Path secretFile) throws SpiException {
    this.secretFile = secretFile;
    // The secret authenticates the server, and encrypts its response.
    this.tls = TlsClient.unverified(Optional.empty());
  }

  @Override
  public Map<ListedServer, ObjectValue> ask(List<ListedServer> servers, ObjectValue request)
      throws InterruptedException {
    Deadline deadline = Deadline.after(TIMEOUT);
    Map<ListedServer, FutureTask<ObjectValue>> pending = new LinkedHashMap<>();
    for (ListedServer server : servers) {
      FutureTask<ObjectValue> exchange =
          new FutureTask<>(() -> exchange(server.api(), request, deadline));
      Thread.ofVirtual().name("formation-request").start(exchange);
      pending.put(server, exchange);
    }
    Map<ListedServer, ObjectValue> responses = new LinkedHashMap<>();
    for (Map.Entry<ListedServer, FutureTask<ObjectValue>> exchange : pending.entrySet()) {
      responses.put(exchange.getKey(), await(exchange.getKey(), exchange.getValue(), deadline));
    }
    return responses;
  }

  /// The deadline of a request does not cover the lookup of its host.
  private static ObjectValue await(
      ListedServer server, FutureTask<ObjectValue> exchange, Deadline deadline)
      throws InterruptedException {
    try {
      return exchange.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      return error(String.valueOf(e.getCause()));
    } catch (TimeoutException e) {
      return doesNotRespond(server.api());
    }
  }

  private ObjectValue exchange(HostAndPort server, ObjectValue request, Deadline deadline) {
    try {
      ClusterSecret.Call call;
      try {
        call = ClusterSecret.read(secretFile).call(request);
      } catch (SpiException unusable) {
        // Only to see whether a server runs there.
        post(server, new byte[0], deadline);
        return lacksSecret(String.valueOf(unusable.getMessage()));
      }
      CompleteResponse response = post(server, call.request(), deadline);
      return call.open(response.body()).orElseGet(() -> rejection(server, response.status()));
    } catch (OutboundException e) {
      // The port of this end would make each message a new one.
      return deadline.passed()
          ? doesNotRespond(server)
          : error(e.message().replaceFirst(" \\S+->", " "));
    }
  }

  private CompleteResponse post(HostAndPort server, byte[] body, Deadline deadline)
      throws OutboundException {
    return clients
        .get(server, this::client)
        .post(FormationEndpoint.PATH, HEADERS, body, LARGEST_RESPONSE, deadline);
  }

  private PersistentClient client(HostAndPort server) {
    return new PersistentClient(
        server.text(),
        // Without SNI: the JDK's TLS server rejects a name with an underscore.
        Optional.of(new TlsParameters(tls, "")),
        () -> InetSocketAddress.createUnresolved(server.host(), server.port()));
  }

  /// A server without the flag treats the request as an anonymous one.
  private static ObjectValue rejection(HostAndPort server, int status) {
    if (status != UNAUTHORIZED && status != FORBIDDEN) {
      return error(server.text() + " has responded with status " + status);
    }
    return lacksSecret(
        server.text() + " has not proved that it has the secret; check its --cluster-secret-file");
  }

  private static ObjectValue lacksSecret(String message) {
    return ServerState.encode(new ServerState.Unknown(message, /* lacksSecret= */ true));
  }

  private static ObjectValue doesNotRespond(HostAndPort server) {
    return error(server.text() + " does not respond");
  }

  private static ObjectValue error(String message) {
    return ServerState.encode(new ServerState.Unknown(message, /* lacksSecret= */ false));
  }
}
