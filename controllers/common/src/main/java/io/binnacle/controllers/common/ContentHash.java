package io.binnacle.controllers.common;

import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;

/// The short hash of a template in the name of an object, as in `web-776999688b`.
///
/// Computed as upstream does for ControllerRevisions: FNV-1 with 32 bits over the JSON text.
public final class ContentHash {
  private static final int OFFSET_BASIS = 0x811c9dc5;
  private static final int PRIME = 0x01000193;

  /// There are no vowels, so that no hash is an offensive word.
  private static final String LETTERS = "bcdfghjklmnpqrstvwxz2456789";

  private ContentHash() {}

  /// Returns the hash of an object; the order of its members does not matter.
  ///
  /// @param collisions the `collisionCount` of the owner, which counts how often an object with
  ///   other content had the name; each number gives another hash
  public static String of(ObjectValue content, OptionalLong collisions) {
    String suffix = collisions.isPresent() ? Long.toString(collisions.getAsLong()) : "";
    int hash = OFFSET_BASIS;
    for (byte b : (SortedJson.of(content) + suffix).getBytes(StandardCharsets.UTF_8)) {
      hash = (hash * PRIME) ^ (b & 0xff);
    }
    StringBuilder letters = new StringBuilder();
    Integer.toUnsignedString(hash)
        .chars()
        .forEach(digit -> letters.append(LETTERS.charAt(digit % LETTERS.length())));
    return letters.toString();
  }
}
