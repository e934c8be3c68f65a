package io.binnacle.controllers.pod;

import io.binnacle.apimachinery.memory.RequestMemory;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Brings the `subsets` of Endpoints into their shortest form: each address and each port is listed
/// as few times as possible. Equal contents get the same order, so that subsets can be compared.
public final class EndpointSubsets {
  private static final Comparator<ObjectValue> PORT_ORDER =
      Comparator.comparing((ObjectValue port) -> port.text("name").orElse(""))
          .thenComparing(port -> port.integer("port").orElse(0L))
          .thenComparing(port -> port.text("protocol").orElse(""))
          .thenComparing(port -> port.text("appProtocol").orElse(""));

  /// Stands for the port of subsets that have none.
  private static final ObjectValue NO_PORT = ObjectValue.empty();

  /// The entry of an address for one port. A small object can have millions of such pairs.
  private static final long BYTES_PER_PAIR = 96;

  /// The address objects by their keys; the first one if there are several.
  private final Map<AddressKey, ObjectValue> addresses = new HashMap<>();

  /// Which addresses have a port, and whether they are ready for it.
  private final Map<ObjectValue, Map<AddressKey, Boolean>> readinessByPort = new LinkedHashMap<>();

  /// Pods that share an IP address, such as that of their node, are different endpoints.
  private record AddressKey(String ip, String podUid) implements Comparable<AddressKey> {
    private static final Comparator<AddressKey> ORDER =
        Comparator.comparing(AddressKey::ip).thenComparing(AddressKey::podUid);

    @Override
    public int compareTo(AddressKey other) {
      return ORDER.compare(this, other);
    }
  }

  private EndpointSubsets() {}

  public static List<ObjectValue> pack(List<ObjectValue> subsets) {
    EndpointSubsets packing = new EndpointSubsets();
    subsets.forEach(packing::add);
    return packing.packed();
  }

  private void add(ObjectValue subset) {
    List<ObjectValue> ports = subset.objects("ports");
    long count = (long) subset.items("addresses").size() + subset.items("notReadyAddresses").size();
    RequestMemory.current().reserve(BYTES_PER_PAIR * count * ports.size());
    for (ObjectValue port : ports.isEmpty() ? List.of(NO_PORT) : ports) {
      Map<AddressKey, Boolean> readiness =
          readinessByPort.computeIfAbsent(port, _ -> new TreeMap<>());
      addAll(subset.objects("addresses"), /* isReady= */ true, readiness);
      addAll(subset.objects("notReadyAddresses"), /* isReady= */ false, readiness);
    }
  }

  private void addAll(
      List<ObjectValue> found, boolean isReady, Map<AddressKey, Boolean> readiness) {
    for (ObjectValue address : found) {
      AddressKey key =
          new AddressKey(
              address.text("ip").orElse(""), address.text("targetRef", "uid").orElse(""));
      addresses.putIfAbsent(key, address);
      // An address that is listed as ready and as not ready is not ready.
      readiness.merge(key, isReady, Boolean::logicalAnd);
    }
  }

  private List<ObjectValue> packed() {
    Map<Map<AddressKey, Boolean>, List<ObjectValue>> portsByReadiness = new LinkedHashMap<>();
    readinessByPort.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(PORT_ORDER))
        .forEach(
            entry ->
                portsByReadiness
                    .computeIfAbsent(entry.getValue(), _ -> new ArrayList<>())
                    .add(entry.getKey()));
    List<ObjectValue> subsets = new ArrayList<>();
    portsByReadiness.forEach((readiness, ports) -> subsets.add(subset(readiness, ports)));
    return subsets;
  }

  private ObjectValue subset(Map<AddressKey, Boolean> readiness, List<ObjectValue> ports) {
    ObjectValue.Builder subset = ObjectValue.builder();
    listOf(addresses(readiness, /* isReady= */ true))
        .ifPresent(ready -> subset.put("addresses", ready));
    listOf(addresses(readiness, /* isReady= */ false))
        .ifPresent(notReady -> subset.put("notReadyAddresses", notReady));
    listOf(ports.stream().filter(port -> !port.equals(NO_PORT)).toList())
        .ifPresent(value -> subset.put("ports", value));
    return subset.build();
  }

  private List<ObjectValue> addresses(Map<AddressKey, Boolean> readiness, boolean isReady) {
    List<ObjectValue> found = new ArrayList<>();
    readiness.forEach(
        (key, ready) -> {
          if (ready == isReady) {
            Optional.ofNullable(addresses.get(key)).ifPresent(found::add);
          }
        });
    return found;
  }

  /// Returns a list as a value; empty if it is to be left out.
  private static Optional<ListValue> listOf(List<ObjectValue> items) {
    return items.isEmpty() ? Optional.empty() : Optional.of(new ListValue(List.copyOf(items)));
  }
}
