package io.binnacle.apimachinery.name;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Orders the names of API versions, such as `v1beta1`, as `version.CompareKubeAwareVersionStrings`
/// of apimachinery.
public final class ApiVersionOrder {
  private static final Pattern VERSION =
      Pattern.compile("v([1-9][0-9]{0,8})(?:(alpha|beta)([1-9][0-9]{0,8}))?");

  /// Stable versions are newer than beta versions, and those are newer than alpha versions. Other
  /// names come first, in reverse alphabetical order.
  public static final Comparator<String> NEWEST_LAST = ApiVersionOrder::compare;

  private ApiVersionOrder() {}

  private static int compare(String left, String right) {
    if (left.equals(right)) {
      return 0;
    }
    Matcher first = VERSION.matcher(left);
    Matcher second = VERSION.matcher(right);
    boolean firstFits = first.matches();
    boolean secondFits = second.matches();
    if (!firstFits || !secondFits) {
      return firstFits == secondFits
          ? right.compareTo(left)
          : Boolean.compare(firstFits, secondFits);
    }
    int stability = Integer.compare(stability(first), stability(second));
    if (stability != 0) {
      return stability;
    }
    int major = Integer.compare(number(first, 1), number(second, 1));
    return major != 0 ? major : Integer.compare(number(first, 3), number(second, 3));
  }

  private static int stability(Matcher version) {
    return switch (version.group(2)) {
      case "alpha" -> 0;
      case "beta" -> 1;
      case null, default -> 2;
    };
  }

  private static int number(Matcher version, int group) {
    String digits = version.group(group);
    return digits == null ? 0 : Integer.parseInt(digits);
  }
}
