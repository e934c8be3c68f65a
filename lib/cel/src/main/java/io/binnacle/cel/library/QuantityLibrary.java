package io.binnacle.cel.library;

import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.QuantityText;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelDouble;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.OpaqueValue;
import io.binnacle.spi.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/// The functions for quantities.
public final class QuantityLibrary {
  private static final int NANO_SCALE = 9;

  private QuantityLibrary() {}

  private static final class QuantityValue extends OpaqueValue<Quantity> {
    private final boolean isSmall;
    private final boolean isComputed;

    /// @param isSmall whether upstream stores the digits as a 64-bit integer; only then can the
    ///   quantity count as an integer
    /// @param isComputed whether the quantity is a sum or a difference; upstream's `==` fails if
    ///   its right operand is a computed quantity
    private QuantityValue(Quantity quantity, boolean isSmall, boolean isComputed) {
      super("kubernetes.Quantity", quantity);
      this.isSmall = isSmall;
      this.isComputed = isComputed;
    }

    @Override
    public CelValue equalTo(CelValue other) {
      return other instanceof QuantityValue value && value.isComputed
          ? CelError.NO_OVERLOAD
          : super.equalTo(other);
    }

    @Override
    protected boolean sameAs(OpaqueValue<Quantity> other) {
      return content().compareTo(other.content()) == 0;
    }

    /// Returns the quantity as an integer; empty if it has a fraction, was written with one, or is
    /// too large.
    private Optional<Long> integer() {
      BigDecimal amount = content().amount();
      return isSmall && amount.scale() <= 0 && amount.toBigInteger().bitLength() < 64
          ? Optional.of(amount.longValueExact())
          : Optional.empty();
    }

    private double approximate() {
      BigDecimal amount = content().amount();
      double digits = amount.unscaledValue().doubleValue();
      return amount.scale() == 0 ? digits : digits * Double.parseDouble("1e" + -amount.scale());
    }

    @Override
    public String toString() {
      return content().canonical();
    }
  }

  static void addTo(Functions functions) {
    functions.unary("string_to_quantity", text -> parse(text.toString()));
    functions.unary(
        "is_quantity_string", text -> CelBool.of(parse(text.toString()) instanceof QuantityValue));
    functions.unary("quantity_sign", q -> new CelInt(amount(q).signum()));
    addComparison(functions, "quantity_is_greater_than", CelInt.GREATER);
    addComparison(functions, "quantity_is_less_than", CelInt.LESS);
    functions.binary("quantity_compare_to", QuantityLibrary::order);
    functions.unary("quantity_get_float", (QuantityValue q) -> new CelDouble(q.approximate()));
    functions.unary(
        "quantity_is_integer", (QuantityValue q) -> CelBool.of(q.integer().isPresent()));
    functions.unary(
        "quantity_get_int",
        (QuantityValue q) ->
            q.integer()
                .<CelValue>map(CelInt::new)
                .orElse(new CelError("cannot convert value to integer")));
    functions.binary("quantity_add", QuantityLibrary::add);
    functions.binary("quantity_add_int", (q, addend) -> add(q, toQuantity(addend)));
    functions.binary("quantity_sub", QuantityLibrary::subtract);
    functions.binary("quantity_sub_int", (q, part) -> subtract(q, toQuantity(part)));
  }

  private static void addComparison(Functions functions, String overload, CelInt expected) {
    functions.binary(overload, (q, other) -> CelBool.of(order(q, other).equals(expected)));
  }

  private static CelValue order(CelValue one, CelValue other) {
    return new CelInt(amount(one).compareTo(amount(other)));
  }

  private static BigDecimal amount(CelValue value) {
    return ((QuantityValue) value).content().amount();
  }

  /// Returns a quantity, or an error.
  public static CelValue parse(String text) {
    try {
      QuantityText.ParsedQuantity parsed = QuantityText.parse(text);
      Quantity quantity = parsed.quantity();
      if (!parsed.isSmall() && !quantity.isZero()) {
        // Upstream rounds up to billionths.
        quantity =
            new Quantity(
                quantity.amount().setScale(NANO_SCALE, RoundingMode.UP), quantity.format());
      }
      return new QuantityValue(quantity, parsed.isSmall(), /* isComputed= */ false);
    } catch (IllTypedException malformed) {
      return new CelError(String.valueOf(malformed.getMessage()));
    }
  }

  private static QuantityValue toQuantity(CelValue number) {
    BigDecimal amount = BigDecimal.valueOf(((CelInt) number).value());
    return new QuantityValue(
        new Quantity(amount, Quantity.Format.DECIMAL_EXPONENT),
        /* isSmall= */ true,
        /* isComputed= */ false);
  }

  private static CelValue add(CelValue value, QuantityValue addend) {
    return addOrSubtract(value, addend, /* subtracts= */ false);
  }

  private static CelValue subtract(CelValue value, QuantityValue part) {
    return addOrSubtract(value, part, /* subtracts= */ true);
  }

  private static CelValue addOrSubtract(CelValue value, QuantityValue other, boolean subtracts) {
    QuantityValue one = (QuantityValue) value;
    Quantity sum =
        other.content().isZero()
            ? one.content()
            : subtracts
                ? one.content().minus(other.content())
                : one.content().plus(other.content());
    if (one.content().isZero()) {
      BigDecimal amount = other.content().amount();
      sum = new Quantity(subtracts ? amount.negate() : amount, other.content().format());
    }
    boolean isSmall = one.isSmall && other.isSmall && sum.amount().unscaledValue().bitLength() < 64;
    return new QuantityValue(sum, isSmall, /* isComputed= */ true);
  }
}
