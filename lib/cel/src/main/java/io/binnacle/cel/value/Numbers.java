package io.binnacle.cel.value;

/// Compares numbers of different types by their mathematical values, as CEL does. Pure.
final class Numbers {
  private Numbers() {}

  static CelValue equal(CelValue one, CelValue other) {
    if (isNan(one) || isNan(other) || !isNumber(other)) {
      return CelBool.FALSE;
    }
    return CelBool.of(order(one, other) == 0);
  }

  static CelValue compare(CelValue one, CelValue other) {
    if (isNan(one)) {
      return CelError.UNORDERED;
    }
    if (!isNumber(other)) {
      return CelError.NO_OVERLOAD;
    }
    return isNan(other) ? CelError.UNORDERED : CelInt.ofOrder(order(one, other));
  }

  private static boolean isNumber(CelValue value) {
    return value instanceof CelInt || value instanceof CelUint || value instanceof CelDouble;
  }

  private static boolean isNan(CelValue value) {
    return value instanceof CelDouble(double number) && Double.isNaN(number);
  }

  private static int order(CelValue one, CelValue other) {
    return switch (one) {
      case CelInt(long number) ->
          switch (other) {
            case CelInt(long another) -> Long.compare(number, another);
            case CelUint(long another) -> order(number, another);
            default -> -order(((CelDouble) other).value(), number);
          };
      case CelUint(long number) ->
          switch (other) {
            case CelInt(long another) -> -order(another, number);
            case CelUint(long another) -> Long.compareUnsigned(number, another);
            default -> -orderUnsigned(((CelDouble) other).value(), number);
          };
      default -> {
        double number = ((CelDouble) one).value();
        yield switch (other) {
          case CelInt(long another) -> order(number, another);
          case CelUint(long another) -> orderUnsigned(number, another);
          default -> order(number, ((CelDouble) other).value());
        };
      }
    };
  }

  private static int order(long signed, long unsigned) {
    return signed < 0 || unsigned < 0 ? -1 : Long.compare(signed, unsigned);
  }

  private static int order(double number, long signed) {
    return order(number, (double) signed);
  }

  private static int orderUnsigned(double number, long unsigned) {
    return number < 0 ? -1 : order(number, CelUint.toDouble(unsigned));
  }

  /// Orders numbers of which none is NaN; `-0.0` equals `0.0`.
  private static int order(double one, double other) {
    return one < other ? -1 : one > other ? 1 : 0;
  }
}
