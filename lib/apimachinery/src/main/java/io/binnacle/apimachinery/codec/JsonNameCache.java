package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.cache.SlotTable;
import java.nio.charset.StandardCharsets;

/// Caches the field names of JSON objects, so that objects of a kind share one String for each
/// name. Thread-safe.
public final class JsonNameCache {
  private static final int MAX_NAME_LENGTH = 48;

  private static final SlotTable<String> NAMES = new SlotTable<>(4096);

  private JsonNameCache() {}

  /// Returns the cached String that equals the name; caches the name if there is none.
  public static String intern(String name) {
    if (name.length() > MAX_NAME_LENGTH) {
      return name;
    }
    String cached = NAMES.candidate(name.hashCode());
    if (cached != null && cached.equals(name)) {
      return cached;
    }
    NAMES.put(name.hashCode(), name);
    return name;
  }

  /// Like [#intern(String)], for a name in ASCII. Creates no String if the name is cached.
  ///
  /// @param hash the `hashCode` of the name as a String
  static String intern(byte[] ascii, int start, int end, int hash) {
    String cached = NAMES.candidate(hash);
    return cached != null && matches(cached, ascii, start, end)
        ? cached
        : intern(new String(ascii, start, end - start, StandardCharsets.ISO_8859_1));
  }

  private static boolean matches(String name, byte[] ascii, int start, int end) {
    if (name.length() != end - start) {
      return false;
    }
    for (int i = start; i < end; i++) {
      if (name.charAt(i - start) != ascii[i]) {
        return false;
      }
    }
    return true;
  }
}
