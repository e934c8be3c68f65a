package io.binnacle.apimachinery.error;

import java.util.ArrayList;
import java.util.List;

/// Collects warnings up to a total size, as [FieldErrorList] does for errors. Used by one thread.
public final class WarningList {
  /// The limit in characters. A response has only about 4,096, but those remain after repeated
  /// warnings are dropped and long ones are truncated.
  private static final int MAX_LENGTH = 1 << 20;

  private final List<String> texts = new ArrayList<>();
  private long length;

  /// Whether another warning would be kept. A rule that warns of pairs of items, or that repeats
  /// one string for many items, must stop when there is no room.
  public boolean hasRoom() {
    return length <= MAX_LENGTH;
  }

  public void add(String text) {
    if (hasRoom()) {
      texts.add(text);
      length += text.length();
    }
  }

  public List<String> texts() {
    return List.copyOf(texts);
  }
}
