package io.binnacle.benchmarks.sweep;

import static io.binnacle.benchmarks.sweep.Task.reading;
import static io.binnacle.benchmarks.sweep.Task.writing;

import io.binnacle.benchmarks.sweep.Task.Fixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;

/// Connections, authentication and authorization.
final class AccessTasks {
  private static final String VERSION = "/version";
  private static final String RBAC = "rbac.authorization.k8s.io/v1";

  /// The tokens that the current trial has prepared. Trials run one at a time.
  private final Map<Integer, String> tokens = new ConcurrentHashMap<>();

  List<Task> all() {
    Fixture none = RequestTasks.ONE_MAP;
    Fixture roles = new Fixture("roles", AccessTasks::createRoles);
    return List.of(
        reading(
            "New connection, token",
            50,
            none,
            t -> connect(t, t.credentials().anonymous(), Connection.NEW)),
        reading(
            "New connection, client certificate",
            50,
            none,
            t -> connect(t, t.credentials().withCertificate("client"), Connection.NEW)),
        reading(
            "Resumed connection, client certificate",
            50,
            none,
            t -> connect(t, t.credentials().withCertificate("client"), Connection.RESUMED)),
        reading("Get, client certificate", 200, none, AccessTasks::getWithCertificate),
        writing("Issue service account tokens", 30, this::issueTokens),
        writing(
            "Three requests with each new service account token",
            40,
            this::issueTokens,
            t -> t.each(i -> useToken(t, i))),
        writing(
            "Three requests with each new OIDC token",
            40,
            t -> t.each(i -> tokens.put(i, t.services().idToken(t.namespace() + i))),
            t -> t.each(i -> useToken(t, i))),
        writing(
            "Review tokens",
            50,
            this::issueTokens,
            t ->
                t.each(
                    i ->
                        t.api()
                            .post(
                                "/apis/authentication.k8s.io/v1/tokenreviews",
                                "{'spec':{'token':'" + tokens.get(i) + "'}}"))),
        reading(
            "Get as another user",
            200,
            none,
            t -> t.each(_ -> t.api().with("Impersonate-User", "user").drain(VERSION))),
        reading(
            "Deny requests among 200 RoleBindings",
            100,
            roles,
            t ->
                t.each(
                    _ ->
                        t.api()
                            .withToken(Credentials.USER_TOKEN)
                            .status("GET", t.core("secrets"), ""))),
        reading(
            "Review access among 200 RoleBindings",
            100,
            roles,
            t ->
                t.each(
                    i ->
                        t.api()
                            .post(
                                "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                                "{'spec':{'user':'user-%d','resourceAttributes':{'namespace':'%s','verb':'get','resource':'pods'}}}"
                                    .formatted(i, t.namespace())))),
        writing("Create RoleBindings", 30, t -> t.each(i -> bind(t, i))));
  }

  private enum Connection {
    NEW,
    RESUMED
  }

  private static void connect(Trial trial, SSLContext tls, Connection connection) {
    URI server = URI.create(trial.api().server());
    byte[] request =
        "GET %s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\nConnection: close\r\n\r\n"
            .formatted(VERSION, server.getAuthority(), Credentials.USER_TOKEN)
            .getBytes(StandardCharsets.UTF_8);
    for (int i = 0; i < trial.size(); i++) {
      try (Socket socket =
          tls.getSocketFactory().createSocket(server.getHost(), server.getPort())) {
        socket.setTcpNoDelay(true);
        socket.getOutputStream().write(request);
        String response =
            new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (!response.startsWith("HTTP/1.1 200 ")) {
          throw new IOException(response);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      if (connection == Connection.NEW) {
        SSLSessionContext sessions = tls.getClientSessionContext();
        Collections.list(sessions.getIds()).stream()
            .map(sessions::getSession)
            .filter(Objects::nonNull)
            .forEach(SSLSession::invalidate);
      }
    }
  }

  private static void getWithCertificate(Trial trial) throws Exception {
    try (HttpClient http =
        HttpClient.newBuilder().sslContext(trial.credentials().withCertificate("client")).build()) {
      Client client = new Client(http, trial.api().server(), Map.of());
      trial.each(_ -> client.drain(trial.core("configmaps/item-0")));
    }
  }

  private void issueTokens(Trial trial) throws InterruptedException {
    trial.each(
        i ->
            tokens.put(
                i,
                Trial.field(
                    trial.api().post(trial.core("serviceaccounts/default/token"), "{'spec':{}}"),
                    "token")));
  }

  private void useToken(Trial trial, int number) {
    for (int i = 0; i < 3; i++) {
      trial.api().withToken(Objects.requireNonNull(tokens.get(number))).drain(VERSION);
    }
  }

  private static void createRoles(Trial trial) throws InterruptedException {
    trial.repeat(200, i -> bind(trial, i));
  }

  private static void bind(Trial trial, int number) {
    trial
        .api()
        .post(
            trial.path(RBAC, "rolebindings"),
            "{'metadata':{'name':'b#'},'roleRef':{'kind':'ClusterRole','name':'view'},'subjects':[{'kind':'User','name':'user-#'}]}"
                .replace("#", "" + number));
  }
}
