package io.binnacle.cel.value;

/// A type as a value, e.g. the result of `type(1)`.
public record TypeValue(String name) implements CelValue {
  @Override
  public String typeName() {
    return "type";
  }

  @Override
  public String toString() {
    return name;
  }
}
