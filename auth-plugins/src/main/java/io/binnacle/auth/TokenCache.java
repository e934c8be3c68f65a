package io.binnacle.auth;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.apimachinery.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// An LRU cache of authentication results, by hashes of the tokens. Each result expires at a given
/// time. Thread-safe.
public final class TokenCache<V> {
  private static final int MAX_TOKENS = 4_096;

  /// Guarded by itself.
  private final Map<String, Cached<V>> cached = new LruMap<>(MAX_TOKENS);

  private record Cached<V>(V value, Instant validUntil) {}

  /// Returns the key for a token that is presented for these audiences. Each part is preceded by
  /// its length, because a token can contain any separator.
  public static String key(String token, Collection<String> audiences) {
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

  public Optional<V> find(String key, Instant now) {
    synchronized (cached) {
      return Optional.ofNullable(cached.get(key))
          .filter(known -> now.isBefore(known.validUntil()))
          .map(Cached::value);
    }
  }

  public void put(String key, V value, Instant validUntil) {
    synchronized (cached) {
      cached.put(key, new Cached<>(value, validUntil));
    }
  }
}
