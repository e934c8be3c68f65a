package io.binnacle.clients.webhook;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// A ready endpoint in the EndpointSlices of a Service.
///
/// @param source the item of the slice's `endpoints`
public record ServiceEndpoint(String address, int port, ObjectValue source) {
  public static final GroupVersionResource SLICES =
      new GroupVersionResource("discovery.k8s.io", "v1", "endpointslices");

  /// The label by which a slice names its Service.
  public static final String SERVICE_NAME = "kubernetes.io/service-name";

  public static List<ObjectValue> slices(ObjectReader objects, String namespace, String service)
      throws SpiException {
    return objects.list(SLICES, namespace).stream()
        .filter(slice -> slice.hasTextAt(service, "metadata", "labels", SERVICE_NAME))
        .toList();
  }

  /// Returns the name of the Service's port with this number; empty if it has no such port.
  public static Optional<String> portName(ObjectValue service, long number) {
    return service.objects("spec", "ports").stream()
        .filter(port -> port.integer("port").orElse(0L) == number)
        .map(port -> port.text("name").orElse(""))
        .findFirst();
  }

  /// Returns the endpoints of a port in random order, those of the preferred IP family first.
  public static Stream<ServiceEndpoint> candidates(
      List<ObjectValue> slices, String portName, String family, RandomGenerator random) {
    return shuffled(slices, random)
        .sorted(Comparator.comparing(slice -> !slice.hasTextAt(family, "addressType")))
        .flatMap(slice -> shuffled(readyIn(slice, portName), random));
  }

  public static List<ServiceEndpoint> readyIn(ObjectValue slice, String portName) {
    Optional<Long> port =
        slice.objects("ports").stream()
            .filter(candidate -> candidate.text("name").orElse("").equals(portName))
            .flatMap(candidate -> candidate.integer("port").stream())
            .findFirst();
    List<ServiceEndpoint> ready = new ArrayList<>();
    for (ObjectValue endpoint : slice.objects("endpoints")) {
      boolean isReady = !endpoint.at("conditions", "ready").equals(Optional.of(BoolValue.FALSE));
      List<String> addresses = endpoint.texts("addresses");
      if (isReady && port.isPresent() && !addresses.isEmpty()) {
        ready.add(new ServiceEndpoint(addresses.getFirst(), port.get().intValue(), endpoint));
      }
    }
    return ready;
  }

  private static <T> Stream<T> shuffled(List<T> items, RandomGenerator random) {
    List<T> copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy.stream();
  }
}
