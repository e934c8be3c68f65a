package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.diff.Excerpt;

/// A part of the description of a change.
record Phrase(Rank rank, String text) {
  private static final int MAX_LENGTH = 240;

  /// A description has only the phrases of the first rank that occurs.
  enum Rank {
    MAIN,
    DETAIL,
    /// Changes with nearly every write.
    ROUTINE
  }

  Phrase {
    text = Excerpt.of(text, MAX_LENGTH);
  }

  static Phrase main(String text) {
    return new Phrase(Rank.MAIN, text);
  }

  static Phrase detail(String text) {
    return new Phrase(Rank.DETAIL, text);
  }

  static Phrase routine(String text) {
    return new Phrase(Rank.ROUTINE, text);
  }

  static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
