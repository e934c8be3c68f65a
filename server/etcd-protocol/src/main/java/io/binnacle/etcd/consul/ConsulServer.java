package io.binnacle.etcd.consul;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.memory.MemoryBudget;
import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.etcd.auth.AccessControl;
import io.binnacle.etcd.keyspace.ClientIdentity;
import io.binnacle.etcd.keyspace.KeySpace;
import io.binnacle.etcd.keyspace.View;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.watch.ChangeDispatcher;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves `GET /v1/kv/KEY` of Consul's HTTP API for the clients' keys, to the certificates and
/// users of the etcd endpoint. Thread-safe.
public final class ConsulServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ConsulServer.class);
  private static final String PATH = "/v1/kv/";
  private static final String AGENT_PATH = "/v1/agent/self";

  /// `consul watch` reads the agent's name to check the connection, and does nothing else with it.
  private static final String AGENT = "{\"Config\":{\"NodeName\":\"binnacle\"}}";

  private static final String BASIC = "Basic ";

  /// A client that has gone is not noticed before its query ends, so their number has a limit.
  private static final int MAX_QUERIES = 10_000;

  private final KeySpace keySpace;
  private final BlockingQueries queries;
  private final BooleanSupplier hasLeader;
  private final MemoryBudget budget;
  private final HttpsServer server;
  private final AtomicInteger running = new AtomicInteger();
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("consul-request").factory());

  private record Response(int status, String contentType, Bytes body) {
    static Response text(int status, String text) {
      return new Response(status, "text/plain; charset=utf-8", Bytes.utf8(text));
    }

    static Response json(String json) {
      return new Response(200, "application/json", Bytes.utf8(json));
    }
  }

  private ConsulServer(
      KeySpace keySpace,
      ChangeDispatcher changes,
      BooleanSupplier hasLeader,
      MemoryBudget budget,
      HttpsServer server) {
    this.keySpace = keySpace;
    this.queries = new BlockingQueries(keySpace, changes);
    this.hasLeader = hasLeader;
    this.budget = budget;
    this.server = server;
  }

  /// @throws IOException if it cannot listen at the address
  public static ConsulServer start(
      InetSocketAddress address,
      SSLContext tls,
      KeySpace keySpace,
      ChangeDispatcher changes,
      BooleanSupplier hasLeader,
      MemoryBudget budget)
      throws IOException {
    HttpsServer https = HttpsServer.create(address, 0);
    https.setHttpsConfigurator(
        new HttpsConfigurator(tls) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters parameters = tls.getDefaultSSLParameters();
            parameters.setNeedClientAuth(true);
            connection.setSSLParameters(parameters);
          }
        });
    ConsulServer consul = new ConsulServer(keySpace, changes, hasLeader, budget, https);
    https.setExecutor(consul.threads);
    https.createContext("/", consul::handle);
    https.start();
    return consul;
  }

  public InetSocketAddress address() {
    return server.getAddress();
  }

  private void handle(HttpExchange exchange) throws IOException {
    HttpsExchange secure = (HttpsExchange) exchange;
    int concurrent = running.incrementAndGet();
    try (exchange;
        RequestMemory memory = ClientIdentity.of(secure.getSSLSession()).openMemory(budget)) {
      Response response =
          concurrent > MAX_QUERIES
              ? Response.text(429, "too many blocking queries")
              : memory.during(() -> answerOrRefuse(secure));
      exchange.getResponseHeaders().set("Content-Type", response.contentType());
      exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
      exchange.sendResponseHeaders(
          response.status(), response.body().length() == 0 ? -1 : response.body().length());
      exchange.getResponseBody().write(response.body().unsafeArray());
    } finally {
      running.decrementAndGet();
    }
  }

  private Response answerOrRefuse(HttpsExchange exchange) throws IOException {
    URI uri = exchange.getRequestURI();
    boolean isAgent = uri.getRawPath().equals(AGENT_PATH);
    if (!isAgent && !uri.getRawPath().startsWith(PATH)) {
      return Response.text(404, "Invalid URL path: only " + PATH + " is served");
    }
    if (!exchange.getRequestMethod().equals("GET")) {
      exchange.getResponseHeaders().set("Allow", "GET");
      return Response.text(
          405,
          exchange.getRequestMethod().equals("HEAD")
              ? ""
              : "the Consul API is read-only; use the etcd API to write keys");
    }
    if (isAgent) {
      return Response.json(AGENT);
    }
    try {
      KvQuery query =
          KvQuery.parse(
              uri.getRawPath().substring(PATH.length()),
              Objects.requireNonNullElse(uri.getRawQuery(), ""));
      return answer(exchange, query);
    } catch (IllegalArgumentException e) {
      return Response.text(400, String.valueOf(e.getMessage()));
    } catch (ApiException noMemory) {
      return Response.text(429, String.valueOf(noMemory.getMessage()));
    } catch (EtcdException e) {
      return e.status().getCode() == Status.Code.UNAVAILABLE
          ? Response.text(500, String.valueOf(e.getMessage()))
          : Response.text(403, "Permission denied: " + e.getMessage());
    } catch (StorageException e) {
      LOG.atDebug().setCause(e).log("Consul query failed");
      return Response.text(
          500, hasLeader.getAsBoolean() ? EtcdError.of(e).text() : "No cluster leader");
    }
  }

  private Response answer(HttpsExchange exchange, KvQuery query)
      throws IOException, EtcdException, StorageException {
    BlockingQueries.Result result = queries.run(caller(exchange), query);
    RequestMemory.current().reserveAtOnce(KvJson.heapSize(result.entries()));
    var headers = exchange.getResponseHeaders();
    headers.set("X-Consul-Index", Long.toString(result.index()));
    headers.set("X-Consul-KnownLeader", Boolean.toString(hasLeader.getAsBoolean()));
    headers.set("X-Consul-LastContact", "0");
    List<Entry> entries = result.entries();
    // As in Consul, the list of all keys exists even if it is empty.
    if (entries.isEmpty() && (query.form() != KvQuery.Form.KEYS || query.key().length() > 0)) {
      return Response.text(404, "");
    }
    return switch (query.form()) {
      case ENTRY, RECURSE -> Response.json(KvJson.entries(entries));
      case KEYS -> Response.json(KvJson.keys(entries, query.key().utf8(), query.separator()));
      case RAW -> new Response(200, "text/plain", entries.getFirst().value());
    };
  }

  private ClientIdentity caller(HttpsExchange exchange)
      throws IOException, EtcdException, StorageException {
    ClientIdentity caller = ClientIdentity.of(exchange.getSSLSession()).withoutObjects();
    String token = exchange.getRequestHeaders().getFirst("X-Consul-Token");
    if (token != null) {
      return caller.withToken(token);
    }
    String authorization =
        Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), "");
    if (!authorization.startsWith(BASIC)) {
      return caller.withToken(authorization);
    }
    String[] user =
        new String(
                Base64.getDecoder().decode(authorization.substring(BASIC.length())),
                StandardCharsets.UTF_8)
            .split(":", 2);
    ByteString password = ByteString.copyFromUtf8(user.length == 2 ? user[1] : "");
    AccessControl users = keySpace.read(caller, Consistency.LOCAL, View::accessControl);
    return users.state().enabled()
        ? caller.withToken(users.authenticate(user[0], password))
        : caller;
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
