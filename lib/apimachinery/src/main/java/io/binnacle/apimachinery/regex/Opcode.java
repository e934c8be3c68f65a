package io.binnacle.apimachinery.regex;

/// The operation of an instruction in a [Program].
enum Opcode {
  /// Consumes the code point in the operand.
  CHAR,
  /// Consumes a code point that folds to the operand.
  FOLDED_CHAR,
  /// Consumes a code point of the class whose index is the operand.
  CLASS,
  ANY,
  ANY_BUT_NEWLINE,
  /// Continues at the next instruction and, with lower priority, at the address in the operand.
  SPLIT,
  EMPTY,
  BEGIN_TEXT,
  END_TEXT,
  BEGIN_LINE,
  END_LINE,
  WORD_BOUNDARY,
  NO_WORD_BOUNDARY,
  MATCH;

  boolean consumes() {
    return switch (this) {
      case CHAR, FOLDED_CHAR, CLASS, ANY, ANY_BUT_NEWLINE -> true;
      default -> false;
    };
  }
}
