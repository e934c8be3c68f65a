package io.binnacle.apimachinery.value;

/// Skips the strings of JSON that has not been parsed. Pure.
public final class JsonStrings {
  private JsonStrings() {}

  /// Returns the position of the quote that ends a string; at least the length if there is none.
  public static int closingQuote(byte[] json, int openingQuote) {
    int position = openingQuote + 1;
    while (position < json.length && json[position] != '"') {
      if (json[position++] == '\\') {
        position++;
      }
    }
    return position;
  }
}
