package io.binnacle.apimachinery.codec;

import java.util.Optional;

/// Thrown when bytes cannot be decoded. The message is the same as kube-apiserver's.
public final class MalformedException extends Exception {
  private static final long serialVersionUID = 1L;

  /// The number that is too large; empty if the document has another error.
  private final String number;

  public MalformedException(String message) {
    this(message, "");
  }

  private MalformedException(String message, String number) {
    super(message);
    this.number = number;
  }

  /// Returns the error for valid JSON that has a number beyond the range of a double.
  static MalformedException ofNumber(String number) {
    return new MalformedException("number " + number + " cannot be represented", number);
  }

  /// Returns the number that is too large, if the document is otherwise valid JSON.
  public Optional<String> tooLargeNumber() {
    return number.isEmpty() ? Optional.empty() : Optional.of(number);
  }
}
