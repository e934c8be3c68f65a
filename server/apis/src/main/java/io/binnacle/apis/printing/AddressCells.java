package io.binnacle.apis.printing;

import io.binnacle.apimachinery.table.PrintedObject;
import java.util.List;
import java.util.stream.Collectors;

/// Prints lists of addresses in table cells.
public final class AddressCells {
  public static final int MAX_SHOWN = 3;

  private AddressCells() {}

  public static List<String> balancerAddresses(PrintedObject o) {
    return o.children("status", "loadBalancer", "ingress").stream()
        .map(point -> point.text("ip").or(() -> point.text("hostname")).orElse(""))
        .filter(address -> !address.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  public static String firstFew(List<String> all) {
    return firstFew(all, all.size());
  }

  /// @param first at least the addresses that are shown
  public static String firstFew(List<String> first, long total) {
    String shown = first.stream().limit(MAX_SHOWN).collect(Collectors.joining(","));
    return total > MAX_SHOWN ? shown + " + " + (total - MAX_SHOWN) + " more..." : shown;
  }
}
