package io.binnacle.cel.value;

import io.binnacle.apimachinery.codec.GoStrings;

public record CelString(String value) implements CelValue {
  public static final CelString EMPTY = new CelString("");

  @Override
  public String typeName() {
    return "string";
  }

  @Override
  public CelValue equalTo(CelValue other) {
    return CelBool.of(other instanceof CelString(String text) && value.equals(text));
  }

  @Override
  public CelValue compare(CelValue other, String operator) {
    return other instanceof CelString(String text)
        ? CelInt.ofOrder(GoStrings.compare(value, text))
        : CelError.NO_OVERLOAD;
  }

  @Override
  public CelValue plus(CelValue other) {
    return other instanceof CelString(String text)
        ? new CelString(value + text)
        : CelError.NO_OVERLOAD;
  }

  @Override
  public long length() {
    return value.codePointCount(0, value.length());
  }

  @Override
  public boolean isZero() {
    return value.isEmpty();
  }

  @Override
  public CelValue unsupported(String operator) {
    return CelError.NO_OVERLOAD;
  }

  @Override
  public String toString() {
    return value;
  }
}
