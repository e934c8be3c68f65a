package io.binnacle.benchmarks.sweep;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/// What the control planes call: webhooks, an OIDC issuer and kubelets.
final class CalledServices implements AutoCloseable {
  private static final Base64.Encoder BASE64_URL = Base64.getUrlEncoder().withoutPadding();
  private static final String LOG = "2027-01-01T00:00:00Z GET /cart 200 12ms\n".repeat(25_000);
  private static final String ADD_ANNOTATION =
      Base64.getEncoder()
          .encodeToString(
              "[{\"op\":\"add\",\"path\":\"/metadata/annotations\",\"value\":{\"a\":\"b\"}}]"
                  .getBytes(StandardCharsets.UTF_8));

  private final HttpsServer server;
  private final EchoKubelet echo;
  private final KeyPair issuerKeys;
  private final String caBundle;

  CalledServices(Credentials credentials, Executor threads)
      throws IOException, GeneralSecurityException {
    // Otherwise each response waits 40 ms for an acknowledgment of its headers.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    issuerKeys = generator.generateKeyPair();
    caBundle = credentials.base64("apiserver.crt");
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(credentials.withCertificate("apiserver")));
    server.setExecutor(threads);
    serve("/validate", review -> admit(review, ""));
    serve(
        "/mutate",
        review -> admit(review, ",'patchType':'JSONPatch','patch':'" + ADD_ANNOTATION + "'"));
    serve("/convert", CalledServices::convert);
    serve("/containerLogs", _ -> LOG);
    serve(
        "/.well-known/openid-configuration",
        _ -> "{'issuer':'URL','jwks_uri':'URL/keys'}".replace("URL", url()));
    byte[] modulus = ((RSAPublicKey) issuerKeys.getPublic()).getModulus().toByteArray();
    serve(
        "/keys",
        _ ->
            "{'keys':[{'kty':'RSA','alg':'RS256','kid':'a','e':'AQAB','n':'%s'}]}"
                .formatted(
                    BASE64_URL.encodeToString(Arrays.copyOfRange(modulus, 1, modulus.length))));
    server.start();
    echo = new EchoKubelet(credentials.withCertificate("apiserver"), threads);
  }

  private void serve(String path, UnaryOperator<String> respond) {
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            byte[] response =
                json(
                    respond.apply(
                        new String(
                            exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
          }
        });
  }

  private static byte[] json(String withSingleQuotes) {
    return withSingleQuotes.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }

  private static String admit(String review, String patch) {
    return "{'apiVersion':'admission.k8s.io/v1','kind':'AdmissionReview','response':{'uid':'%s','allowed':true%s}}"
        .formatted(Trial.field(review, "uid"), patch);
  }

  private static String convert(String review) {
    String objects =
        review
            .substring(review.indexOf("\"objects\":") + 10, review.lastIndexOf(']') + 1)
            .replaceAll(
                "\\{\"apiVersion\":\"[^\"]*\",\"kind\"",
                "{'apiVersion':'" + Trial.field(review, "desiredAPIVersion") + "','kind'");
    return "{'apiVersion':'apiextensions.k8s.io/v1','kind':'ConversionReview','response':{'uid':'%s','result':{'status':'Success'},'convertedObjects':%s}}"
        .formatted(Trial.field(review, "uid"), objects);
  }

  int port() {
    return server.getAddress().getPort();
  }

  int echoPort() {
    return echo.port();
  }

  String url() {
    return "https://127.0.0.1:" + port();
  }

  String clientConfig(String path) {
    return "'clientConfig':{'url':'%s%s','caBundle':'%s'}".formatted(url(), path, caBundle);
  }

  /// Returns an ID token of an administrator.
  String idToken(String subject) {
    String claims =
        "{'iss':'%s','aud':'sweep','sub':'%s','groups':['system:masters'],'exp':%d}"
            .formatted(url(), subject, Instant.now().getEpochSecond() + 3600);
    String signed =
        BASE64_URL.encodeToString(json("{'alg':'RS256','kid':'a'}"))
            + "."
            + BASE64_URL.encodeToString(json(claims));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(issuerKeys.getPrivate());
      signature.update(signed.getBytes(StandardCharsets.UTF_8));
      return signed + "." + BASE64_URL.encodeToString(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws IOException {
    server.stop(0);
    echo.close();
  }
}
