package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.BinaryOperator;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// An HTTPS server on 127.0.0.1 with a self-signed certificate, for webhooks.
public final class JsonHttpsServer implements AutoCloseable {
  private static final String ALIAS = "webhook";
  private static final String PASSWORD = "webhook";
  private static final Duration MADE_WITHIN = Duration.ofMinutes(1);

  static {
    // The server writes headers and body separately, so Nagle's algorithm delays each call by 40
    // ms.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final HttpsServer server;
  private final String caBundle;

  /// @param folder for the certificate
  /// @param name the subject alternative name, such as `dns:example.com` or `ip:127.0.0.1`
  /// @param handler returns the JSON response to a path and a request body
  public JsonHttpsServer(Path folder, String name, BinaryOperator<String> handler)
      throws Exception {
    KeyStore own = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(certificate(folder, name))) {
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
    server.createContext("/", exchange -> respond(exchange, handler));
    server.start();
  }

  /// Creates a self-signed certificate with the JDK's `keytool`.
  private static Path certificate(Path folder, String name) throws Exception {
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
            "san=" + name,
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

  private static void respond(HttpExchange exchange, BinaryOperator<String> handler)
      throws IOException {
    try (exchange) {
      String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      byte[] body =
          handler
              .apply(exchange.getRequestURI().getPath(), request)
              .getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /// The certificate, as webhook configurations have it.
  public String caBundle() {
    return caBundle;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
