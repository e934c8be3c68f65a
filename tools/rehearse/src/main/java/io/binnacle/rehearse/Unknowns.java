package io.binnacle.rehearse;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects each [Unknown] once, with its first reason. Thread-safe.
final class Unknowns {
  private final Map<String, Unknown> byName = new LinkedHashMap<>();

  synchronized void add(Unknown.Type type, String name, String reason) {
    byName.putIfAbsent(type + " " + name, new Unknown(type, name, reason));
  }

  synchronized List<Unknown> all() {
    return byName.values().stream()
        .sorted(Comparator.comparing(Unknown::type).thenComparing(Unknown::name))
        .toList();
  }
}
