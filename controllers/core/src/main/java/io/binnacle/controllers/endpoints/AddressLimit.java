package io.binnacle.controllers.endpoints;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// Limits the number of addresses in Endpoints. EndpointSlices contain all addresses.
final class AddressLimit {
  private static final int MAX_ADDRESSES = 1000;
  private static final String READY = "addresses";
  private static final String NOT_READY = "notReadyAddresses";

  private AddressLimit() {}

  static boolean isExceeded(List<ObjectValue> subsets) {
    return count(subsets, READY) + count(subsets, NOT_READY) > MAX_ADDRESSES;
  }

  private static int count(List<ObjectValue> subsets, String field) {
    return subsets.stream().mapToInt(subset -> subset.items(field).size()).sum();
  }

  /// Returns the subsets with no more addresses than allowed. Ready addresses take precedence, and
  /// each subset keeps its share.
  static List<ObjectValue> limit(List<ObjectValue> subsets) {
    int ready = count(subsets, READY);
    if (ready > MAX_ADDRESSES) {
      return limit(subsets.stream().map(s -> s.without(NOT_READY)).toList(), READY, MAX_ADDRESSES);
    }
    return isExceeded(subsets) ? limit(subsets, NOT_READY, MAX_ADDRESSES - ready) : subsets;
  }

  private static List<ObjectValue> limit(List<ObjectValue> subsets, String field, int maximum) {
    int total = count(subsets, field);
    int remaining = maximum;
    List<ObjectValue> limited = new ArrayList<>();
    for (ObjectValue subset : subsets) {
      List<ObjectValue> addresses = subset.objects(field);
      int share = Math.min(Math.ceilDiv(addresses.size() * maximum, total), remaining);
      List<ObjectValue> kept = addresses.subList(0, Math.min(share, addresses.size()));
      remaining -= kept.size();
      limited.add(
          kept.isEmpty()
              ? subset.without(field)
              : subset.with(field, new ListValue(List.copyOf(kept))));
    }
    return limited;
  }
}
