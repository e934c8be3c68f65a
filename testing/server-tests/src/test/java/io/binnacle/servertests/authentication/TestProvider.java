package io.binnacle.servertests.authentication;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import io.binnacle.kernel.exchange.RawRequest;
import java.nio.file.Path;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// An OpenID provider on 127.0.0.1 that signs whatever a test wants signed.
final class TestProvider implements AutoCloseable {
  final Queue<String> requests = new ConcurrentLinkedQueue<>();

  /// What is answered at further paths, by the path and the bearer token.
  final Map<String, String> answers = new ConcurrentHashMap<>();

  /// Requests hang until this is complete.
  volatile CompletableFuture<Boolean> outageEnd = CompletableFuture.completedFuture(true);

  private final TestServer server;
  private volatile ECKey key = newKey("first");

  TestProvider(Path directory) throws Exception {
    server = TestServer.start(directory, this::answer);
  }

  static ECKey newKey(String id) throws Exception {
    return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
  }

  private String answer(RawRequest request) {
    requests.add(request.path());
    outageEnd.join();
    return switch (request.path()) {
      case "/.well-known/openid-configuration" ->
          "{\"issuer\": \"" + issuer() + "\", \"jwks_uri\": \"" + issuer() + "/keys\"}";
      case "/keys" -> new JWKSet(key.toPublicJWK()).toString();
      default ->
          answers.getOrDefault(
              request.path() + " " + request.headers().first("authorization").orElse(""), "{}");
    };
  }

  String issuer() {
    return server.url();
  }

  /// Returns the certificate of the authority that has signed the provider's, as PEM.
  String authority() {
    return server.authority();
  }

  ECKey key() {
    return key;
  }

  /// Replaces the key of the provider.
  void rotate(ECKey other) {
    key = other;
  }

  static String sign(ECKey key, JWTClaimsSet claims) throws Exception {
    return sign(key, claims.toString());
  }

  /// Signs a payload exactly as it is written.
  static String sign(ECKey key, String payload) throws Exception {
    JWSObject token =
        new JWSObject(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
            new Payload(payload));
    token.sign(new ECDSASigner(key));
    return token.serialize();
  }

  @Override
  public void close() {
    server.close();
  }
}
