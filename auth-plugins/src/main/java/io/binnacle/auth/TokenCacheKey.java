package io.binnacle.auth;

import io.binnacle.apimachinery.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HexFormat;
import java.util.TreeSet;

/// The keys of cached authentication results. They are hashes, so that no cache holds a token.
public final class TokenCacheKey {
  private TokenCacheKey() {}

  /// Returns the key for a token that is presented for these audiences. Each part is preceded by
  /// its length, because a token can contain any separator.
  public static String of(String token, Collection<String> audiences) {
    MessageDigest digest = Sha256.newDigest();
    addWithLength(digest, token);
    new TreeSet<>(audiences).forEach(audience -> addWithLength(digest, audience));
    return HexFormat.of().formatHex(digest.digest());
  }

  private static void addWithLength(MessageDigest digest, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
    digest.update(bytes);
  }
}
