package io.binnacle.cel.value;

/// A value whose content only functions can read, such as an IP address.
public abstract non-sealed class OpaqueValue<T> implements CelValue {
  private final String typeName;
  private final T content;

  protected OpaqueValue(String typeName, T content) {
    this.typeName = typeName;
    this.content = content;
  }

  public final T content() {
    return content;
  }

  @Override
  public final String typeName() {
    return typeName;
  }

  /// Returns whether this value equals another one of the same class.
  protected boolean sameAs(OpaqueValue<T> other) {
    return content.equals(other.content);
  }

  @Override
  @SuppressWarnings("unchecked") // The class determines the type of the content.
  public CelValue equalTo(CelValue other) {
    return other.getClass() == getClass()
        ? CelBool.of(sameAs((OpaqueValue<T>) other))
        : CelError.NO_OVERLOAD;
  }

  @Override
  public String toString() {
    return content.toString();
  }
}
