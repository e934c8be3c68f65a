package io.binnacle.apimachinery.codec;

/// Thrown when bytes cannot be decoded. The message is the same as kube-apiserver's.
public final class MalformedException extends Exception {
  private static final long serialVersionUID = 1L;

  public MalformedException(String message) {
    super(message);
  }
}
