package io.binnacle.apimachinery.apply;

import java.util.ArrayList;
import java.util.List;

/// The lines of an error message that lists fields. Each line repeats a path, which can be nearly
/// as long as the request, so the list ends at a total length. Confined to one thread.
final class MessageLines {
  private static final int MAX_CHARACTERS = 3 << 20;

  private final List<String> lines = new ArrayList<>();
  private long characters;

  /// Check this before building a line.
  boolean isFull() {
    return characters >= MAX_CHARACTERS;
  }

  void add(String line) {
    lines.add(line);
    characters += line.length();
  }

  List<String> lines() {
    return lines;
  }
}
