package io.binnacle.benchmarks.load;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.binnacle.benchmarks.LoopbackCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.concurrent.ExecutorService;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An admission webhook on 127.0.0.1 that allows every object except those named `refused`.
final class ValidatingWebhook implements AutoCloseable {
  /// Matches the `uid` of the request, which comes before that of the object.
  private static final Pattern FIRST_UID = Pattern.compile("\"uid\":\"([^\"]+)\"");

  private final HttpsServer server;
  private final String caBundle;

  private ValidatingWebhook(HttpsServer server, String caBundle) {
    this.server = server;
    this.caBundle = caBundle;
  }

  /// @param threads handle the requests
  static ValidatingWebhook start(ExecutorService threads)
      throws IOException, GeneralSecurityException, InterruptedException {
    Path folder = Files.createTempDirectory("binnacle-webhook-");
    LoopbackCertificate certificate = LoopbackCertificate.create(folder);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(certificate.tls()));
    String caBundle = caBundle(certificate.certificate());
    Files.delete(certificate.file());
    Files.delete(folder);
    server.setExecutor(threads);
    server.createContext("/", ValidatingWebhook::answer);
    server.start();
    return new ValidatingWebhook(server, caBundle);
  }

  private static String caBundle(Certificate certificate) throws GeneralSecurityException {
    String pem =
        "-----BEGIN CERTIFICATE-----\n"
            + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded())
            + "\n-----END CERTIFICATE-----\n";
    return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
  }

  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String review = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      Matcher uid = FIRST_UID.matcher(review);
      if (!uid.find()) {
        throw new IOException("the review has no uid: " + review);
      }
      byte[] response =
          """
          {"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview",\
          "response":{"uid":"%s","allowed":%s,"status":{"code":422}}}\
          """
              .formatted(uid.group(1), !review.contains("\"name\":\"refused\""))
              .getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, response.length);
      exchange.getResponseBody().write(response);
    }
  }

  /// Returns the `clientConfig` of this webhook, in JSON.
  String clientConfig() {
    return "{\"url\":\"https://127.0.0.1:%d/\",\"caBundle\":\"%s\"}"
        .formatted(server.getAddress().getPort(), caBundle);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
