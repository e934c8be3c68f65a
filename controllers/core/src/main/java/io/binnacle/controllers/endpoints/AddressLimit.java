package io.binnacle.controllers.endpoints;

import io.binnacle.views.core.v1.EndpointAddress;
import io.binnacle.views.core.v1.EndpointSubset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Limits the number of addresses in Endpoints. EndpointSlices contain all addresses.
final class AddressLimit {
  private static final int MAX_ADDRESSES = 1000;

  private static final Field READY =
      new Field(EndpointSubset::addresses, EndpointSubset::withAddresses);
  private static final Field NOT_READY =
      new Field(EndpointSubset::notReadyAddresses, EndpointSubset::withNotReadyAddresses);

  private record Field(
      Function<EndpointSubset, List<EndpointAddress>> get,
      BiFunction<EndpointSubset, List<EndpointAddress>, EndpointSubset> set) {}

  private AddressLimit() {}

  static boolean isExceeded(List<EndpointSubset> subsets) {
    return count(subsets, READY) + count(subsets, NOT_READY) > MAX_ADDRESSES;
  }

  private static int count(List<EndpointSubset> subsets, Field field) {
    return subsets.stream().mapToInt(subset -> field.get().apply(subset).size()).sum();
  }

  /// Returns the subsets with no more addresses than allowed. Ready addresses take precedence, and
  /// each subset keeps its share.
  static List<EndpointSubset> limit(List<EndpointSubset> subsets) {
    int ready = count(subsets, READY);
    if (ready > MAX_ADDRESSES) {
      return limit(
          subsets.stream().map(s -> s.withNotReadyAddresses(List.of())).toList(),
          READY,
          MAX_ADDRESSES);
    }
    return isExceeded(subsets) ? limit(subsets, NOT_READY, MAX_ADDRESSES - ready) : subsets;
  }

  private static List<EndpointSubset> limit(
      List<EndpointSubset> subsets, Field field, int maximum) {
    int total = count(subsets, field);
    int remaining = maximum;
    List<EndpointSubset> limited = new ArrayList<>();
    for (EndpointSubset subset : subsets) {
      List<EndpointAddress> addresses = field.get().apply(subset);
      int share = Math.min(Math.ceilDiv(addresses.size() * maximum, total), remaining);
      List<EndpointAddress> kept = addresses.subList(0, Math.min(share, addresses.size()));
      remaining -= kept.size();
      limited.add(field.set().apply(subset, kept));
    }
    return limited;
  }
}
