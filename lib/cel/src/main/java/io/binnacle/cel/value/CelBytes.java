package io.binnacle.cel.value;

import io.binnacle.spi.value.Bytes;
import java.util.Arrays;

public record CelBytes(Bytes value) implements CelValue {
  @Override
  public String typeName() {
    return "bytes";
  }

  @Override
  public CelValue compare(CelValue other, String operator) {
    return other instanceof CelBytes(Bytes bytes)
        ? CelInt.ofOrder(value.compareTo(bytes))
        : CelError.NO_OVERLOAD;
  }

  @Override
  public CelValue plus(CelValue other) {
    if (!(other instanceof CelBytes(Bytes bytes))) {
      return CelError.NO_OVERLOAD;
    }
    byte[] both = Arrays.copyOf(value.unsafeArray(), value.length() + bytes.length());
    System.arraycopy(bytes.unsafeArray(), 0, both, value.length(), bytes.length());
    return new CelBytes(Bytes.wrap(both));
  }

  @Override
  public long length() {
    return value.length();
  }

  @Override
  public boolean isZero() {
    return value.length() == 0;
  }

  @Override
  public String toString() {
    return Arrays.toString(value.unsafeArray()).replace(",", "");
  }
}
