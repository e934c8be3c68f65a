package io.binnacle.controllers.serviceaccount;

import io.binnacle.controllers.common.SortedJson;
import io.binnacle.files.PemFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.ApiObject;
import io.binnacle.views.core.v1.Secret;
import io.binnacle.views.core.v1.ServiceAccount;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.time.Clock;
import java.util.Base64;

/// Signs the tokens in Secrets: JSON Web Tokens that do not expire, but are valid only as long as
/// their Secret exists. Thread-safe.
final class SecretTokenSigner {
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private final PrivateKey key;
  private final Algorithm algorithm;
  private final String issuer;
  private final Clock clock;

  /// @param name the name in JOSE
  /// @param signature the name in the JDK
  private record Algorithm(String name, String signature) {
    static Algorithm of(PrivateKey key) throws SpiException {
      if (!(key instanceof ECPrivateKey elliptic)) {
        return new Algorithm("RS256", "SHA256withRSA");
      }
      // JOSE requires both numbers of the signature at full length, without ASN.1.
      return switch (elliptic.getParams().getCurve().getField().getFieldSize()) {
        case 256 -> new Algorithm("ES256", "SHA256withECDSAinP1363Format");
        case 384 -> new Algorithm("ES384", "SHA384withECDSAinP1363Format");
        case 521 -> new Algorithm("ES512", "SHA512withECDSAinP1363Format");
        default ->
            throw SpiException.misconfigured(
                "service-account-private-key-file: tokens cannot be signed with this curve");
      };
    }
  }

  private SecretTokenSigner(PrivateKey key, Algorithm algorithm, String issuer, Clock clock) {
    this.key = key;
    this.algorithm = algorithm;
    this.issuer = issuer;
    this.clock = clock;
  }

  /// @param keyFile a file with an ECDSA or RSA key
  static SecretTokenSigner read(Path keyFile, String issuer, Clock clock) throws SpiException {
    PrivateKey key = PemFile.read(keyFile).privateKey();
    return new SecretTokenSigner(key, Algorithm.of(key), issuer, clock);
  }

  /// Returns a token of a service account that is bound to a Secret.
  String sign(ServiceAccount account, Secret secret) throws SpiException {
    ObjectValue binding =
        ObjectValue.builder()
            .put("namespace", account.namespace())
            .put("secret", reference(secret))
            .put("serviceaccount", reference(account))
            .build();
    ObjectValue claims =
        ObjectValue.builder()
            .put("iat", clock.instant().getEpochSecond())
            .put("iss", issuer)
            .put("kubernetes.io", binding)
            .put("sub", "system:serviceaccount:" + account.namespace() + ":" + account.name())
            .build();
    String input = encode(ObjectValue.of("alg", Value.of(algorithm.name()))) + "." + encode(claims);
    try {
      Signature signature = Signature.getInstance(algorithm.signature());
      signature.initSign(key);
      signature.update(input.getBytes(StandardCharsets.US_ASCII));
      return input + "." + BASE64.encodeToString(signature.sign());
    } catch (GeneralSecurityException e) {
      throw SpiException.misconfigured(
          "service-account-private-key-file: the key cannot sign tokens: " + e.getMessage());
    }
  }

  private static ObjectValue reference(ApiObject<?> object) {
    return ObjectValue.builder().put("name", object.name()).put("uid", object.uid()).build();
  }

  private static String encode(ObjectValue json) {
    return BASE64.encodeToString(SortedJson.of(json).getBytes(StandardCharsets.UTF_8));
  }
}
