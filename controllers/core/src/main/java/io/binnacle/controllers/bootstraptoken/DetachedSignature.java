package io.binnacle.controllers.bootstraptoken;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Signs a text with a secret. The signature is a JWS in compact form without its payload (RFC
/// 7515, appendix F).
final class DetachedSignature {
  private static final String ALGORITHM = "HmacSHA256";

  private DetachedSignature() {}

  /// @param id the id of the token, which needs no escaping
  /// @param secret the secret of the token; not empty
  static String of(String content, String id, String secret) throws SpiException {
    String header = encode(bytes("{\"alg\":\"HS256\",\"kid\":\"" + id + "\"}"));
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(bytes(secret), ALGORITHM));
      return header + ".." + encode(mac.doFinal(bytes(header + "." + encode(bytes(content)))));
    } catch (GeneralSecurityException e) {
      throw new SpiException(
          ErrorKind.INTERNAL, "SIGNATURE", "cannot sign with a bootstrap token", e);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
