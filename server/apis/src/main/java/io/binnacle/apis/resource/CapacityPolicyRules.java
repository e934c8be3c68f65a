package io.binnacle.apis.resource;

import static io.binnacle.apis.resource.DeviceRules.quantity;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.Value;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

/// Validates the `requestPolicy` of a device's capacity.
final class CapacityPolicyRules {
  private static final int MAX_VALUES = 10;
  private static final List<String> RANGE_FIELDS = List.of("default", "min", "max", "step");

  private CapacityPolicyRules() {}

  static void check(ValidatedField policy, Quantity capacity) {
    ValidatedField values = policy.field("validValues");
    ValidatedField range = policy.field("validRange");
    if (values.size() > 0 && range.isPresent()) {
      policy.reportForbidden(
          "exactly one policy can be specified, cannot specify \"validValues\" and \"validRange\""
              + " at the same time");
      return;
    }
    Optional<Quantity> defaultValue = quantity(policy.field("default"));
    if (values.size() > 0) {
      if (defaultValue.isEmpty()) {
        policy.field("default").reportRequired("required when validValues is defined");
      } else {
        checkValues(values, defaultValue.get(), capacity);
      }
    } else if (range.isPresent()) {
      if (defaultValue.isEmpty()) {
        policy.field("default").reportRequired("required when validRange is defined");
      } else {
        checkRange(range, defaultValue.get(), capacity);
      }
    }
  }

  private static void checkValues(ValidatedField values, Quantity defaultValue, Quantity capacity) {
    List<ValidatedField> items = values.items();
    for (int i = 1; i < items.size(); i++) {
      if (quantityOrZero(items.get(i - 1)).compareTo(quantityOrZero(items.get(i))) > 0) {
        items.get(i).reportInvalid("values must be sorted in ascending order");
      }
    }
    LimitedListRules.checkUniqueValues(
        values,
        MAX_VALUES,
        value -> {
          if (quantityOrZero(value).compareTo(capacity) > 0) {
            value.reportInvalid("option is larger than capacity value: " + capacity);
          }
        },
        value -> FieldError.quote(comparedText(value)));
    // Upstream does not look for the default value in a list that is too long.
    if (values.size() > MAX_VALUES
        || items.stream().noneMatch(value -> quantityOrZero(value).compareTo(defaultValue) == 0)) {
      values.reportInvalid(
          "default value is not valid according to the requestPolicy",
          FieldError.quote(defaultValue.toString()));
    }
  }

  /// Without fractional capacities, upstream compares the values as integers, rounded up.
  private static String comparedText(ValidatedField value) {
    BigDecimal amount = quantityOrZero(value).amount();
    return value.isEnabled(FeatureGate.DRA_FRACTIONAL_CAPACITY_RANGE)
        ? Quantity.parse(amount.toPlainString()).orElseThrow().canonical()
        : amount.setScale(0, RoundingMode.CEILING).toPlainString();
  }

  private static Quantity quantityOrZero(ValidatedField value) {
    return quantity(value).orElse(Quantity.ZERO);
  }

  private static void checkRange(ValidatedField range, Quantity defaultValue, Quantity capacity) {
    ValidatedField minField = range.field("min");
    Optional<Quantity> min = quantity(minField);
    if (min.isEmpty()) {
      minField.reportRequired("required when validRange is defined");
      return;
    }
    checkAtMost(minField, min.get(), capacity, "min is larger than capacity value: ");
    boolean reportsOnDefault = range.has(VersionChange.DRA_DEFAULT_ERROR_PATH);
    ValidatedField defaultField = range.field("default");
    if (defaultValue.compareTo(min.get()) < 0) {
      (reportsOnDefault ? defaultField : minField)
          .reportInvalid(
              "default is less than min: " + min.get(), FieldError.quote(defaultValue.toString()));
    }
    ValidatedField maxField = range.field("max");
    Optional<Quantity> max = quantity(maxField);
    if (max.isPresent()) {
      checkAtMost(maxField, min.get(), max.get(), "min is larger than max: ");
      checkAtMost(maxField, max.get(), capacity, "max is larger than capacity value: ");
      checkAtMost(
          reportsOnDefault ? defaultField : maxField,
          defaultValue,
          max.get(),
          "default is more than max: ");
    }
    ValidatedField withDefault = range.withField("default", Value.of(defaultValue.toString()));
    boolean isFractional =
        range.isEnabled(FeatureGate.DRA_FRACTIONAL_CAPACITY_RANGE)
            && RANGE_FIELDS.stream()
                .anyMatch(
                    member ->
                        quantityOrZero(withDefault.field(member))
                                .amount()
                                .stripTrailingZeros()
                                .scale()
                            > 0);
    if ((!isFractional || requireThousandths(withDefault)) && range.field("step").isPresent()) {
      checkStep(withDefault, min.get(), capacity, isFractional);
    }
  }

  private static boolean requireThousandths(ValidatedField range) {
    boolean valid = true;
    for (String member : RANGE_FIELDS) {
      BigDecimal milli = quantityOrZero(range.field(member)).amount().movePointRight(3);
      if (milli.compareTo(BigDecimal.valueOf(milli.longValue())) != 0) {
        range.field(member).reportInvalid("value cannot be represented as a milli value");
        valid = false;
      }
    }
    return valid;
  }

  private static void checkStep(
      ValidatedField range, Quantity min, Quantity capacity, boolean isFractional) {
    boolean checksRange = range.has(VersionChange.DRA_STEP_RANGE_CHECKED);
    ValidatedField step = range.field("step");
    Quantity size = quantityOrZero(step);
    if (checksRange && size.compareTo(Quantity.ZERO) <= 0) {
      step.reportInvalid("must be greater than zero", FieldError.quote(size.toString()));
      return;
    }
    Quantity next = min.plus(size);
    if (next.compareTo(capacity) > 0) {
      step.reportInvalid("one step " + next + " is larger than capacity value: " + capacity);
    }
    if (checksRange && !isFractional && !requireIntegerRange(range)) {
      return;
    }
    for (String member : List.of("default", "max")) {
      quantity(range.field(member))
          .ifPresent(value -> checkMultiple(step, value, min, isFractional ? 3 : 0));
    }
  }

  /// Checks that the quantities of a range are from 0 to the largest `long`, and returns whether
  /// they are.
  private static boolean requireIntegerRange(ValidatedField range) {
    boolean valid = true;
    for (String member : RANGE_FIELDS) {
      BigDecimal amount = quantityOrZero(range.field(member)).amount();
      if (amount.signum() < 0) {
        range.field(member).reportInvalid("must be greater than or equal to 0");
        valid = false;
      } else if (amount.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
        range.field(member).reportInvalid("must not be larger than " + Long.MAX_VALUE);
        valid = false;
      }
    }
    return valid;
  }

  private static void checkAtMost(
      ValidatedField reported, Quantity value, Quantity limit, String error) {
    if (value.compareTo(limit) > 0) {
      reported.reportInvalid(error + limit, FieldError.quote(value.toString()));
    }
  }

  /// @param digits how many digits after the point count
  private static void checkMultiple(
      ValidatedField reported, Quantity value, Quantity min, int digits) {
    Quantity step = quantityOrZero(reported);
    long size = units(step, digits);
    if (size != 0 && (units(value, digits) - units(min, digits)) % size != 0) {
      reported.reportInvalid(
          "value is not a multiple of a given step (" + step + ") from (" + min + ")",
          FieldError.quote(value.toString()));
    }
  }

  private static long units(Quantity quantity, int digits) {
    return quantity.amount().movePointRight(digits).setScale(0, RoundingMode.CEILING).longValue();
  }
}
