package io.binnacle.apimachinery.codec;

/// Thrown when a document may be nested too deeply for the stack of the current thread. Callers can
/// then process the document on a [LargeStackThread].
public final class DeepDocumentException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient byte[] document;

  public DeepDocumentException(byte[] document) {
    super("the document may be too deep for this thread's stack", null, false, false);
    this.document = document;
  }

  /// Returns the document, which cannot be read a second time from the client. Not copied.
  public byte[] document() {
    return document;
  }
}
