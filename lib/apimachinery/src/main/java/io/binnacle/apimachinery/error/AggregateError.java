package io.binnacle.apimachinery.error;

import java.util.Collection;

/// Formats several errors as apimachinery's `Aggregate` does. Pure.
public final class AggregateError {
  private AggregateError() {}

  /// Joins messages, in brackets if there are several. Pass a set to leave out repetitions.
  public static String message(Collection<String> messages) {
    String joined = String.join(", ", messages);
    return messages.size() > 1 ? "[" + joined + "]" : joined;
  }
}
