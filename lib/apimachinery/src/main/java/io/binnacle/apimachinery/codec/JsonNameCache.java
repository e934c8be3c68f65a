package io.binnacle.apimachinery.codec;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Caches the field names of JSON objects, so that objects of a kind share one String for each
/// name.
///
/// The hash of a name decides its slot. A new name replaces the one in its slot, so lookups stay
/// fast whatever names clients choose. Thread-safe: a race only creates another String.
public final class JsonNameCache {
  private static final int SLOTS = 4096;
  private static final int MAX_NAME_LENGTH = 48;

  private static final @Nullable String[] NAMES = new String[SLOTS];

  private JsonNameCache() {}

  /// Returns the cached String that equals the name; caches the name if there is none.
  public static String intern(String name) {
    if (name.length() > MAX_NAME_LENGTH) {
      return name;
    }
    int slot = slot(name.hashCode());
    String cached = NAMES[slot];
    if (cached != null && cached.equals(name)) {
      return cached;
    }
    NAMES[slot] = name;
    return name;
  }

  /// Like [#intern(String)], for a name in ASCII. Creates no String if the name is cached.
  ///
  /// @param hash the `hashCode` of the name as a String
  static String intern(byte[] ascii, int start, int end, int hash) {
    String cached = NAMES[slot(hash)];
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

  private static int slot(int hash) {
    return (hash ^ (hash >>> 12)) & (SLOTS - 1);
  }
}
