package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.diff.Excerpt;
import java.util.Optional;

/// Who made a change.
///
/// @param evidence what the name was inferred from; empty if it was recorded
record Actor(String name, Optional<String> evidence) {
  private static final int MAX_NAME_LENGTH = 128;

  Actor {
    name = Excerpt.of(name, MAX_NAME_LENGTH);
  }

  static Actor recorded(String name) {
    return new Actor(name, Optional.empty());
  }

  static Actor inferred(String name, String evidence) {
    return new Actor(name, Optional.of(evidence));
  }
}
