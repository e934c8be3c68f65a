package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.binnacle.testing.ProcessResult;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Admission webhooks on 127.0.0.1 that answer as a test has them answer.
final class WebhookServer implements AutoCloseable {
  private static final Gson JSON = new Gson();
  private static final TypeToken<Map<String, Object>> OBJECT = new TypeToken<>() {};
  private static final String ALIAS = "webhook";
  private static final String PASSWORD = "webhook";
  private static final Duration MADE_WITHIN = Duration.ofMinutes(1);

  private final Queue<Review> received = new ConcurrentLinkedQueue<>();
  private final HttpsServer server;
  private final String caBundle;
  private final Answer answer;

  /// What a webhook was asked.
  ///
  /// @param path the path of the webhook
  /// @param request the member `request` of the AdmissionReview
  record Review(String path, Map<String, Object> request) {
    /// What lies at a path of names with dots between, as text; an empty one where there is
    /// nothing.
    String text(String at) {
      return Values.at(request, at).map(String::valueOf).orElse("");
    }

    Map<String, Object> labels() {
      return Values.map(Values.at(request, "object.metadata.labels").orElse(Map.of()));
    }

    boolean dryRun() {
      return text("dryRun").equals("true");
    }

    /// The webhook, the operation, the resource and the name.
    @Override
    public String toString() {
      String subresource = text("subResource");
      return String.join(
          " ",
          path,
          text("operation"),
          text("resource.resource") + (subresource.isEmpty() ? "" : "/" + subresource),
          text("name"));
    }
  }

  /// Makes the member `response` of an AdmissionReview, but for the uid.
  @FunctionalInterface
  interface Answer {
    Map<String, Object> to(Review review);
  }

  static Map<String, Object> allowed() {
    return Map.of("allowed", true);
  }

  static Map<String, Object> refused(String message) {
    return Map.of("allowed", false, "status", Map.of("message", message));
  }

  /// Adds a value to the object.
  ///
  /// @param pointer where, as a JSON pointer
  static Map<String, Object> adding(String pointer, String value) {
    String patch = JSON.toJson(List.of(Map.of("op", "add", "path", pointer, "value", value)));
    return Map.of(
        "allowed",
        true,
        "patchType",
        "JSONPatch",
        "patch",
        Base64.getEncoder().encodeToString(patch.getBytes(StandardCharsets.UTF_8)));
  }

  /// @param folder for the certificate
  /// @param host whose certificate it is
  WebhookServer(Path folder, String host, Answer answer) throws Exception {
    this.answer = answer;
    KeyStore own = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(certificate(folder, host))) {
      own.load(in, PASSWORD.toCharArray());
    }
    String pem =
        "-----BEGIN CERTIFICATE-----\n"
            + Base64.getMimeEncoder().encodeToString(own.getCertificate(ALIAS).getEncoded())
            + "\n-----END CERTIFICATE-----\n";
    caBundle = Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(own, PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::answer);
    server.start();
  }

  /// Makes a certificate that is its own authority, with the JDK's `keytool`.
  private static Path certificate(Path folder, String host) throws Exception {
    Path store = folder.resolve("webhook.p12");
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-genkeypair",
            "-alias",
            ALIAS,
            "-keyalg",
            "EC",
            "-dname",
            "CN=webhook",
            "-ext",
            "san=dns:" + host,
            "-storetype",
            "PKCS12",
            "-storepass",
            PASSWORD,
            "-keystore",
            store.toString());
    ProcessResult ended = ProcessResult.of(command, folder, Map.of(), "", MADE_WITHIN);
    assertThat(ended.status()).as("keytool: %s", ended.out() + ended.err()).isZero();
    return store;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String text = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      Map<String, Object> asked = JSON.fromJson(text, OBJECT);
      Review review =
          new Review(exchange.getRequestURI().getPath(), Values.map(asked.get("request")));
      received.add(review);
      Map<String, Object> response = new LinkedHashMap<>(answer.to(review));
      response.put("uid", review.text("uid"));
      Map<String, Object> answered = new LinkedHashMap<>(asked);
      answered.remove("request");
      answered.put("response", response);
      byte[] body = JSON.toJson(answered).getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /// What the webhooks were asked, in that order.
  List<Review> received() {
    return List.copyOf(received);
  }

  int port() {
    return server.getAddress().getPort();
  }

  /// The authority of the certificate as webhook configurations have it.
  String caBundle() {
    return caBundle;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
