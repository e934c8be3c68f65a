package io.binnacle.apis.validation;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.Quantity;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Validates resource names such as `cpu` and their quantities, as the functions on resource names
/// in Kubernetes' core validation and its package `helper` do.
public final class ResourceRules {
  public static final String HUGE_PAGES = "hugepages-";

  private static final String REQUESTS = "requests.";
  private static final Set<String> COUNTED_RESOURCES =
      Set.of(
          "pods",
          "resourcequotas",
          "services",
          "replicationcontrollers",
          "secrets",
          "configmaps",
          "persistentvolumeclaims",
          "services.nodeports",
          "services.loadbalancers");
  private static final Set<String> COMPUTE_RESOURCES =
      Set.of(
          "cpu",
          "memory",
          "ephemeral-storage",
          "requests.cpu",
          "requests.memory",
          "requests.storage",
          "requests.ephemeral-storage",
          "limits.cpu",
          "limits.memory",
          "limits.ephemeral-storage");
  private static final Set<String> CONTAINER_RESOURCES =
      Set.of("cpu", "memory", "ephemeral-storage");

  /// The digits before and after the point, without leading zeros, and the letter of a binary
  /// suffix.
  private static final Pattern QUANTITY =
      Pattern.compile("[+-]?0*([0-9]*)\\.?([0-9]*)([KMGTPE](?=i)|).*");

  private ResourceRules() {}

  /// Validates the key of an entry as a resource name.
  ///
  /// @return whether it is valid
  public static boolean checkName(ValidatedField entry, String name) {
    return checkName(entry, name, ValidatedField::jsonText);
  }

  private static boolean checkName(ValidatedField entry, String name, UnaryOperator<String> quote) {
    List<String> errors = entry.labelKeyErrors(name);
    if (errors.isEmpty() && !name.contains("/") && !isStandard(name)) {
      errors = List.of("must be a standard resource type or fully qualified");
    }
    errors.forEach(error -> entry.reportInvalid(error, quote.apply(name)));
    return errors.isEmpty();
  }

  /// Validates the key of an entry as the name of a container's resource.
  public static void checkContainerResourceName(ValidatedField entry, String name) {
    checkContainerResourceName(entry, name, ValidatedField::jsonText);
  }

  /// @param quote prints the name in the errors about its syntax
  public static void checkContainerResourceName(
      ValidatedField entry, String name, UnaryOperator<String> quote) {
    checkName(entry, name, quote);
    if (!name.contains("/")) {
      if (!isContainerResource(name)) {
        entry.reportInvalid(
            "must be a standard resource for containers", ValidatedField.jsonText(name));
      }
    } else if (!isNative(name) && !isExtended(name)) {
      entry.reportInvalid(
          "doesn't follow extended resource name standard", ValidatedField.jsonText(name));
    }
  }

  /// Validates the key of an entry as the name of a resource in a quota.
  public static void checkQuotaResourceName(ValidatedField entry, String name) {
    checkName(entry, name);
    if (!name.contains("/") && !isQuotaResource(name)) {
      entry.reportInvalid("must be a standard resource for quota", ValidatedField.jsonText(name));
    }
  }

  /// Checks that a quantity is not negative, and an integer where the resource is counted.
  public static void checkAmount(ValidatedField entry, String name) {
    checkNotNegative(entry);
    if (requiresInteger(name) && isNoCount(entry)) {
      entry.reportInvalid("must be an integer", FieldError.quote(quantityText(entry)));
    }
  }

  /// Go rounds a quantity up to thousandths first, if they fit 64 bits.
  private static boolean isNoCount(ValidatedField amount) {
    return isFractional(amount.text())
        && !(amount.has(VersionChange.EXACT_QUANTITIES) && !hasFraction(amount));
  }

  /// Whether a number of bytes causes a warning.
  public static boolean isFractionalBytes(ValidatedField amount) {
    return amount.has(VersionChange.EXACT_QUANTITIES)
        ? hasFraction(amount)
        : isFractional(amount.text());
  }

  private static boolean hasFraction(ValidatedField amount) {
    return valueOf(amount).stripTrailingZeros().scale() > 0;
  }

  /// Checks that a quantity is not negative.
  public static void checkNotNegative(ValidatedField entry) {
    if (valueOf(entry).signum() < 0) {
      entry.reportInvalid(
          "must be greater than or equal to 0", FieldError.quote(quantityText(entry)));
    }
  }

  /// Checks that a quantity is above zero.
  ///
  /// @return whether it is
  public static boolean checkPositive(ValidatedField entry) {
    if (valueOf(entry).signum() <= 0) {
      entry.reportInvalid("must be greater than zero", FieldError.quote(quantityText(entry)));
      return false;
    }
    return true;
  }

  /// Whether a quantity is fractional according to Go's `MilliValue`, which has 64 bits: a larger
  /// milli value becomes 0 for quantities that Go stores in 64 bits, and is truncated to its lowest
  /// 64 bits for others.
  public static boolean isFractional(String text) {
    Optional<Quantity> quantity = Quantity.parse(text);
    if (quantity.isEmpty()) {
      return false;
    }
    BigInteger milli =
        quantity.get().amount().movePointRight(3).setScale(0, RoundingMode.CEILING).toBigInteger();
    long truncated =
        milli.bitLength() < Long.SIZE || !isStoredIn64Bits(text) ? milli.longValue() : 0;
    return truncated % 1000 != 0;
  }

  /// Whether Go stores a quantity in 64 bits: it has at most 18 digits. With a binary suffix, it
  /// has no fraction and at most 14 digits, and each power of 1024 counts as three of them.
  private static boolean isStoredIn64Bits(String text) {
    Matcher parts = QUANTITY.matcher(text);
    if (!parts.matches()) {
      return false;
    }
    int digits = parts.group(1).length() + parts.group(2).length();
    int thousands = 1 + "KMGTPE".indexOf(parts.group(3));
    return parts.group(3).isEmpty()
        ? digits <= 18
        : parts.group(2).isEmpty() && digits + 3 * thousands < 15;
  }

  /// The value of a quantity; zero for an invalid one, which is reported elsewhere.
  public static BigDecimal valueOf(ValidatedField quantity) {
    return quantity(quantity).map(Quantity::amount).orElse(BigDecimal.ZERO);
  }

  /// The quantity as error messages print it; `0` if it is absent.
  public static String quantityText(ValidatedField quantity) {
    return quantity.text().isEmpty() ? "0" : quantity.text();
  }

  /// Parses a quantity; empty if it is invalid.
  public static Optional<Quantity> quantity(ValidatedField quantity) {
    return Quantity.parse(
        quantity.integer().isPresent()
            ? Long.toString(quantity.integer().getAsLong())
            : quantity.text());
  }

  /// Whether a resource is one of Kubernetes' standard resources, which have no domain.
  public static boolean isStandard(String name) {
    return COUNTED_RESOURCES.contains(name)
        || COMPUTE_RESOURCES.contains(name)
        || name.equals("storage")
        || isHugePagesInQuota(name);
  }

  /// Whether a resource without a domain can be limited by quotas.
  public static boolean isQuotaResource(String name) {
    return COUNTED_RESOURCES.contains(name)
        || COMPUTE_RESOURCES.contains(name)
        || isHugePagesInQuota(name);
  }

  private static boolean isHugePagesInQuota(String name) {
    return isHugePages(name) || name.startsWith(REQUESTS + HUGE_PAGES);
  }

  /// Whether a container may request a resource without a domain.
  public static boolean isContainerResource(String name) {
    return CONTAINER_RESOURCES.contains(name) || isHugePages(name);
  }

  /// Whether a resource has no requests. Only alpha features allow its limits.
  public static boolean isLimitOnly(String name, KubernetesFeatures features) {
    return (name.equals("swap") || name.equals("pids"))
        && VersionChange.LIMIT_ONLY_RESOURCES.isIn(features);
  }

  /// Whether a resource is huge pages.
  public static boolean isHugePages(String name) {
    return name.startsWith(HUGE_PAGES);
  }

  /// Whether a resource is Kubernetes' own (`IsNativeResource`).
  public static boolean isNative(String name) {
    return !name.contains("/") || name.contains("kubernetes.io/");
  }

  /// Whether a resource is an extended one (`IsExtendedResourceName`).
  public static boolean isExtended(String name) {
    return !isNative(name)
        && !name.startsWith(REQUESTS)
        && NameRules.labelKey(REQUESTS + name).isEmpty();
  }

  /// Whether quantities of a resource must be integers.
  public static boolean requiresInteger(String name) {
    return COUNTED_RESOURCES.contains(name) || isExtended(name);
  }

  /// Whether a resource may be overcommitted.
  public static boolean allowsOvercommit(String name) {
    return isNative(name) && !isHugePages(name);
  }

  /// Whether a quantity of huge pages is a multiple of the page size.
  public static boolean isMultipleOfPageSize(String name, ValidatedField amount) {
    Optional<BigDecimal> page =
        Quantity.parse(name.substring(HUGE_PAGES.length())).map(Quantity::amount);
    return page.isPresent()
        && page.get().signum() > 0
        && page.get().stripTrailingZeros().scale() <= 0
        && valueOf(amount).setScale(0, RoundingMode.CEILING).remainder(page.get()).signum() == 0;
  }
}
