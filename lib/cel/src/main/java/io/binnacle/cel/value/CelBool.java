package io.binnacle.cel.value;

public enum CelBool implements CelValue {
  FALSE,
  TRUE;

  public static CelBool of(boolean value) {
    return value ? TRUE : FALSE;
  }

  @Override
  public String typeName() {
    return "bool";
  }

  @Override
  public CelValue equalTo(CelValue other) {
    return of(this == other);
  }

  @Override
  public CelValue compare(CelValue other, String operator) {
    return other instanceof CelBool bool ? CelInt.ofOrder(compareTo(bool)) : CelError.NO_OVERLOAD;
  }

  @Override
  public CelValue negated() {
    return CelError.NO_OVERLOAD;
  }

  @Override
  public boolean isZero() {
    return this == FALSE;
  }

  @Override
  public String toString() {
    return this == TRUE ? "true" : "false";
  }
}
