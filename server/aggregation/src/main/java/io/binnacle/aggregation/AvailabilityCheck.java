package io.binnacle.aggregation;

import io.binnacle.aggregation.RemoteApiService.ServicePort;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks the Service of an API's server and its EndpointSlices, with the reasons and messages of
/// upstream's `AvailableConditionController`. Sends no request to the server itself. Thread-safe.
final class AvailabilityCheck {
  private static final GroupVersionResource SERVICES = GroupVersionResource.core("services");
  private static final GroupVersionResource SLICES =
      new GroupVersionResource("discovery.k8s.io", "v1", "endpointslices");
  private static final String SERVICE_NAME = "kubernetes.io/service-name";

  private final ObjectReader objects;

  AvailabilityCheck(ObjectReader objects) {
    this.objects = objects;
  }

  /// The result of a check.
  ///
  /// @param problem why the server cannot be reached; empty if no problem was found
  /// @param endpoints the endpoints, which callers compare to notice changes
  record Outcome(Optional<AvailableCondition> problem, List<Value> endpoints) {}

  Outcome check(ServicePort reference) {
    Optional<ObjectValue> service;
    try {
      service = objects.get(SERVICES, new ObjectKey(reference.namespace(), reference.name()));
    } catch (SpiException e) {
      return problem(
          AvailableCondition.unknown(
              "ServiceAccessError",
              describe(reference) + " cannot be checked due to: " + message(e)));
    }
    if (service.isEmpty()) {
      return problem(
          AvailableCondition.unavailable(
              "ServiceNotFound", describe(reference) + " is not present"));
    }
    if (!service.get().text("spec", "type").orElse("").equals("ClusterIP")) {
      return new Outcome(Optional.empty(), List.of());
    }
    Optional<String> portName = portName(service.get(), reference.port());
    if (portName.isEmpty()) {
      return problem(
          AvailableCondition.unavailable(
              "ServicePortError",
              describe(reference) + " is not listening on port " + reference.port()));
    }
    List<ObjectValue> slices;
    try {
      slices = slices(reference);
    } catch (SpiException e) {
      return problem(
          AvailableCondition.unknown(
              "EndpointsAccessError",
              describe(reference) + " cannot be checked due to: " + message(e)));
    }
    if (slices.isEmpty()) {
      return problem(
          AvailableCondition.unavailable(
              "EndpointsNotFound", "cannot find endpointslices for " + describe(reference)));
    }
    if (slices.stream().noneMatch(slice -> hasReadyEndpoint(slice, portName.get()))) {
      return problem(
          AvailableCondition.unavailable(
              "MissingEndpoints",
              "endpointslices for "
                  + describe(reference)
                  + " have no addresses with port name "
                  + FieldError.quote(portName.get())));
    }
    List<Value> endpoints = new ArrayList<>();
    slices.forEach(slice -> endpoints.addAll(slice.items("endpoints")));
    return new Outcome(Optional.empty(), endpoints);
  }

  private static Outcome problem(AvailableCondition condition) {
    return new Outcome(Optional.of(condition), List.of());
  }

  private static String describe(ServicePort service) {
    return "service/" + service.name() + " in " + FieldError.quote(service.namespace());
  }

  private static String message(SpiException failure) {
    return String.valueOf(failure.getMessage());
  }

  private static Optional<String> portName(ObjectValue service, int number) {
    for (Value value : service.items("spec", "ports")) {
      if (value instanceof ObjectValue port && port.integer("port").orElse(0L) == number) {
        return Optional.of(port.text("name").orElse(""));
      }
    }
    return Optional.empty();
  }

  private List<ObjectValue> slices(ServicePort service) throws SpiException {
    return objects.list(SLICES, service.namespace()).stream()
        .filter(
            slice ->
                slice.text("metadata", "labels", SERVICE_NAME).orElse("").equals(service.name()))
        .toList();
  }

  private static boolean hasReadyEndpoint(ObjectValue slice, String portName) {
    boolean isReady =
        slice.items("endpoints").stream()
            .anyMatch(
                endpoint ->
                    endpoint instanceof ObjectValue object
                        && (object.flag("conditions", "ready")
                            || object.at("conditions", "ready").isEmpty()));
    return isReady
        && slice.items("ports").stream()
            .anyMatch(
                value ->
                    value instanceof ObjectValue port
                        && port.text("name").orElse("").equals(portName)
                        && port.integer("port").isPresent());
  }
}
