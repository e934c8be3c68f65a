package io.binnacle.kernel.exchange;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The headers of a request; names in lower case. Immutable.
public record Headers(Map<String, List<String>> byName) {
  public Headers {
    Map<String, List<String>> copy = new HashMap<>();
    byName.forEach((name, values) -> copy.put(name.toLowerCase(Locale.ROOT), List.copyOf(values)));
    byName = Collections.unmodifiableMap(copy);
  }

  public static Headers none() {
    return new Headers(Map.of());
  }

  public Optional<String> first(String name) {
    List<String> values = all(name);
    return values.isEmpty() ? Optional.empty() : Optional.of(values.getFirst());
  }

  public List<String> all(String name) {
    return byName.getOrDefault(name.toLowerCase(Locale.ROOT), List.of());
  }

  /// Returns these headers without those whose names match.
  public Headers without(Predicate<String> isDropped) {
    for (String name : byName.keySet()) {
      if (isDropped.test(name)) {
        Map<String, List<String>> rest = new HashMap<>(byName);
        rest.keySet().removeIf(isDropped);
        return new Headers(rest);
      }
    }
    return this;
  }

  /// Returns whether `Connection` asks for another protocol, such as WebSocket or SPDY.
  public boolean requestUpgrade() {
    return all("connection").stream()
        .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains("upgrade"));
  }
}
