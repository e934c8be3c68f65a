package io.binnacle.apimachinery.apply;

/// Thrown when a configuration cannot be merged into an object. The message is upstream's.
public final class UnmergeableException extends Exception {
  private static final long serialVersionUID = 1;

  UnmergeableException(String message) {
    super(message);
  }
}
