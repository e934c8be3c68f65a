package io.binnacle.apis.token;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.ServiceAccountKeys;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/// Signs tokens with the current key, and publishes the keys that verify them. Thread-safe.
public final class TokenSigner {
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private final Supplier<ServiceAccountKeys> keys;

  /// @param keys the current keys, which may change
  public TokenSigner(Supplier<ServiceAccountKeys> keys) {
    this.keys = keys;
  }

  /// Signs claims; returns the compact serialization.
  public String sign(ObjectValue claims) {
    ServiceAccountKeys current = keys.get();
    TokenKey key = TokenKey.of(current.signing().getPublic());
    ObjectValue header =
        ObjectValue.builder().put("alg", key.algorithm()).put("kid", key.id()).build();
    String signingInput =
        BASE64.encodeToString(JsonWriter.write(header))
            + "."
            + BASE64.encodeToString(JsonWriter.write(claims));
    try {
      Signature signature = Signature.getInstance(key.signature());
      signature.initSign(current.signing().getPrivate());
      signature.update(signingInput.getBytes(StandardCharsets.US_ASCII));
      return signingInput + "." + BASE64.encodeToString(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot sign a token", e);
    }
  }

  /// Returns the public keys of all accepted tokens as a JSON Web Key Set.
  public ObjectValue keySet() {
    return ObjectValue.of(
        "keys", new ListValue(acceptedKeys().stream().<Value>map(TokenKey::toValue).toList()));
  }

  /// The names in JOSE of the algorithms of all accepted tokens.
  public List<String> algorithms() {
    return acceptedKeys().stream().map(TokenKey::algorithm).distinct().sorted().toList();
  }

  private List<TokenKey> acceptedKeys() {
    return keys.get().accepted().stream().map(TokenKey::of).toList();
  }
}
