package io.binnacle.cel.value;

public enum CelNull implements CelValue {
  NULL;

  @Override
  public String typeName() {
    return "null_type";
  }

  @Override
  public boolean isZero() {
    return true;
  }

  @Override
  public String toString() {
    return "NULL_VALUE";
  }
}
