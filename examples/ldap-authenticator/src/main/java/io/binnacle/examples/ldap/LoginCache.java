package io.binnacle.examples.ldap;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.spi.Ticker;
import io.binnacle.spi.model.UserInfo;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Remembers successful logins for a while, since clients send their password with each request.
/// Keeps keyed hashes and no passwords. Thread-safe.
final class LoginCache {
  private static final String HMAC = "HmacSHA256";
  private static final int CAPACITY = 10_000;

  private record Entry(UserInfo user, long storedAt) {}

  private final Duration ttl;
  private final Ticker ticker;
  private final SecretKeySpec key;

  /// The oldest first.
  private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();

  LoginCache(Duration ttl, Ticker ticker, RandomGenerator random) {
    this.ttl = ttl;
    this.ticker = ticker;
    byte[] secret = new byte[32];
    random.nextBytes(secret);
    this.key = new SecretKeySpec(secret, HMAC);
  }

  Optional<UserInfo> get(Login login) {
    String hash = hash(login);
    synchronized (entries) {
      while (!entries.isEmpty() && isExpired(entries.firstEntry().getValue())) {
        entries.pollFirstEntry();
      }
      return Optional.ofNullable(entries.get(hash)).map(Entry::user);
    }
  }

  void put(Login login, UserInfo user) {
    String hash = hash(login);
    synchronized (entries) {
      entries.putLast(hash, new Entry(user, ticker.nanoTime()));
      if (entries.size() > CAPACITY) {
        entries.pollFirstEntry();
      }
    }
  }

  private boolean isExpired(Entry entry) {
    return Duration.ofNanos(ticker.nanoTime() - entry.storedAt()).compareTo(ttl) >= 0;
  }

  private String hash(Login login) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(key);
      // A name has no colon, so no two logins have the same text.
      byte[] text = (login.name() + ":" + login.password()).getBytes(UTF_8);
      return HexFormat.of().formatHex(mac.doFinal(text));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + HMAC, e);
    }
  }
}
