package io.binnacle.spi.value;

import java.util.Objects;

/// A JSON string.
public record TextValue(String text) implements Value {
  @Override
  public boolean equals(Object other) {
    return other instanceof TextValue that && Objects.equals(text, that.text);
  }

  @Override
  public int hashCode() {
    return Hashing.of(text);
  }
}
