package io.binnacle.cel.value;

/// A value whose content only functions can read, such as an IP address.
public abstract non-sealed class OpaqueValue implements CelValue {
  /// Returns whether this value equals another one of the same class.
  protected abstract boolean sameAs(OpaqueValue other);

  @Override
  public CelValue equalTo(CelValue other) {
    return other instanceof OpaqueValue opaque && opaque.getClass() == getClass()
        ? CelBool.of(sameAs(opaque))
        : CelError.NO_OVERLOAD;
  }
}
