package com.google.re2j;

import org.jspecify.annotations.NullMarked;

/// The other case of a letter, for patterns that ignore case.
///
/// Replaces the class of the same name in RE2/J, which goes from case to case until it is back at
/// the letter. Its table of letters with three cases is older than the JDK's Unicode, so that from
/// some, such as U+1C80, it never came back. Here these have no other case.
@NullMarked
final class Characters {
  private Characters() {}

  static int toLowerCase(int letter) {
    int lower = Character.toLowerCase(letter);
    return Character.toUpperCase(lower) == letter ? lower : letter;
  }

  static int toUpperCase(int letter) {
    int upper = Character.toUpperCase(letter);
    return Character.toLowerCase(upper) == letter ? upper : letter;
  }
}
