package io.binnacle.apis.validation;

import io.binnacle.apimachinery.name.NameRules;
import java.util.List;
import java.util.Locale;

/// Formats of names for the fields where upstream reports all problems of a name as one error.
public final class JoinedFormats {
  private JoinedFormats() {}

  public static List<String> dnsSubdomain(String name) {
    return join("", NameRules.dnsSubdomain(name));
  }

  public static List<String> dns1035Label(String name) {
    return join("", NameRules.dns1035Label(name));
  }

  public static List<String> kind(String name) {
    return join(
        "may have mixed case, but should otherwise match: ",
        NameRules.dns1035Label(name.toLowerCase(Locale.ROOT)));
  }

  private static List<String> join(String prefix, List<String> errors) {
    return errors.isEmpty() ? errors : List.of(prefix + String.join(",", errors));
  }
}
