package io.binnacle.apimachinery.codec;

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
    int hash = name.hashCode();
    int slot = (hash ^ (hash >>> 12)) & (SLOTS - 1);
    String cached = NAMES[slot];
    if (cached != null && cached.equals(name)) {
      return cached;
    }
    NAMES[slot] = name;
    return name;
  }
}
