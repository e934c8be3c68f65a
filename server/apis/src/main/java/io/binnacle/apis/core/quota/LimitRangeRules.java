package io.binnacle.apis.core.quota;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.ResourceRules;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Validates LimitRanges, as `ValidateLimitRange` of Kubernetes does.
final class LimitRangeRules implements KindRules {
  private static final List<String> TYPES = List.of("Pod", "Container", "PersistentVolumeClaim");
  private static final String NO_DEFAULTS = "may not be specified when `type` is 'Pod'";

  @Override
  public void validateCreate(ValidatedField object) {
    Set<String> types = new HashSet<>();
    for (ValidatedField item : object.field("spec", "limits").items()) {
      ValidatedField type = item.field("type");
      checkType(type);
      type.requireUniqueEnum(types);
      checkItem(item);
    }
  }

  private static void checkType(ValidatedField type) {
    List<String> errors = type.labelKeyErrors(type.text());
    if (errors.isEmpty() && !type.text().contains("/") && !TYPES.contains(type.text())) {
      errors = List.of("must be a standard limit type or fully qualified");
    }
    errors.forEach(error -> type.reportInvalid(error, type.jsonText()));
  }

  private static void checkItem(ValidatedField item) {
    Set<String> keys = new LinkedHashSet<>();
    checkNames(item, "max", keys);
    checkNames(item, "min", keys);
    boolean pod = item.field("type").is("Pod");
    for (String member : List.of("default", "defaultRequest")) {
      if (!pod) {
        checkNames(item, member, keys);
      } else if (item.field(member).size() > 0) {
        item.field(member).reportForbidden(NO_DEFAULTS);
      }
    }
    if (item.field("type").is("PersistentVolumeClaim")
        && !item.field("min", "storage").isPresent()
        && !item.field("max", "storage").isPresent()) {
      // Upstream reports this on a field that does not exist.
      item.field("limits")
          .reportRequired(
              "either minimum or maximum storage value is required, but neither was provided");
    }
    checkNames(item, "maxLimitRequestRatio", keys);
    keys.forEach(key -> checkAmounts(item, key, pod));
  }

  /// Validates the resource names in a field, and adds them to `keys`.
  private static void checkNames(ValidatedField item, String member, Set<String> keys) {
    ValidatedField amounts = item.field(member);
    for (String key : amounts.keys()) {
      if (item.field("type").isOneOf("Pod", "Container")) {
        ResourceRules.checkContainerResourceName(amounts.entry(key), key);
      } else {
        ResourceRules.checkName(amounts.entry(key), key);
      }
      keys.add(key);
    }
  }

  private static void checkAmounts(ValidatedField item, String key, boolean pod) {
    ValidatedField min = item.field("min").entry(key);
    ValidatedField max = item.field("max").entry(key);
    ValidatedField absent = item.field("noSuchField");
    ValidatedField defaultLimit = pod ? absent : item.field("default").entry(key);
    ValidatedField defaultRequest = pod ? absent : item.field("defaultRequest").entry(key);
    checkOrder(min, "min", max, "max", min, min);
    checkOrder(min, "min", defaultRequest, "default request", defaultRequest, defaultRequest);
    checkOrder(defaultRequest, "default request", max, "max", defaultRequest, defaultRequest);
    checkOrder(
        defaultRequest,
        "default request",
        defaultLimit,
        "default limit",
        defaultRequest,
        defaultRequest);
    checkOrder(min, "min", defaultLimit, "default", defaultLimit, min);
    checkOrder(defaultLimit, "default", max, "max", defaultLimit, max);
    checkRatio(item.field("maxLimitRequestRatio").entry(key), min, max);
    if (!ResourceRules.allowsOvercommit(key)
        && defaultLimit.isPresent()
        && defaultRequest.isPresent()
        && ResourceRules.valueOf(defaultLimit).compareTo(ResourceRules.valueOf(defaultRequest))
            != 0) {
      defaultRequest.reportInvalid(
          "default value "
              + ResourceRules.quantityText(defaultLimit)
              + " must equal to defaultRequest value "
              + ResourceRules.quantityText(defaultRequest)
              + " in "
              + key,
          FieldError.quote(ResourceRules.quantityText(defaultRequest)));
    }
  }

  /// Checks that one quantity is not greater than another.
  ///
  /// @param reported the field that the error is reported on
  /// @param shown the field whose value the message prints, as upstream does
  private static void checkOrder(
      ValidatedField low,
      String lowName,
      ValidatedField high,
      String highName,
      ValidatedField reported,
      ValidatedField shown) {
    if (low.isPresent()
        && high.isPresent()
        && ResourceRules.valueOf(low).compareTo(ResourceRules.valueOf(high)) > 0) {
      reported.reportInvalid(
          "%s value %s is greater than %s value %s"
              .formatted(
                  lowName,
                  ResourceRules.quantityText(low),
                  highName,
                  ResourceRules.quantityText(high)),
          FieldError.quote(ResourceRules.quantityText(shown)));
    }
  }

  private static void checkRatio(ValidatedField ratio, ValidatedField min, ValidatedField max) {
    if (!ratio.isPresent()) {
      return;
    }
    String shown = ResourceRules.quantityText(ratio);
    BigDecimal value = ResourceRules.valueOf(ratio);
    if (value.compareTo(BigDecimal.ONE) < 0) {
      ratio.reportInvalid("ratio " + shown + " is less than 1", FieldError.quote(shown));
    }
    if (!min.isPresent() || !max.isPresent() || ResourceRules.valueOf(min).signum() == 0) {
      return;
    }
    BigDecimal maxRatio =
        ResourceRules.valueOf(max).divide(ResourceRules.valueOf(min), MathContext.DECIMAL64);
    if (value.compareTo(maxRatio) > 0) {
      ratio.reportInvalid(
          "ratio %s is greater than max/min = %s"
              .formatted(shown, String.format(Locale.ROOT, "%f", maxRatio.doubleValue())),
          FieldError.quote(shown));
    }
  }
}
