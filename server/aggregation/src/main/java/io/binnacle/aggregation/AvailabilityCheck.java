package io.binnacle.aggregation;

import io.binnacle.aggregation.RemoteApiService.ServicePort;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.clients.webhook.ServiceEndpoint;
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
      return unknown("ServiceAccessError", reference, e);
    }
    if (service.isEmpty()) {
      return unavailable("ServiceNotFound", describe(reference) + " is not present");
    }
    if (!service.get().text("spec", "type").orElse("").equals("ClusterIP")) {
      return new Outcome(Optional.empty(), List.of());
    }
    Optional<String> portName = ServiceEndpoint.portName(service.get(), reference.port());
    if (portName.isEmpty()) {
      return unavailable(
          "ServicePortError",
          describe(reference) + " is not listening on port " + reference.port());
    }
    List<ObjectValue> slices;
    try {
      slices = ServiceEndpoint.slices(objects, reference.namespace(), reference.name());
    } catch (SpiException e) {
      return unknown("EndpointsAccessError", reference, e);
    }
    if (slices.isEmpty()) {
      return unavailable(
          "EndpointsNotFound", "cannot find endpointslices for " + describe(reference));
    }
    if (slices.stream()
        .allMatch(slice -> ServiceEndpoint.readyIn(slice, portName.get()).isEmpty())) {
      return unavailable(
          "MissingEndpoints",
          "endpointslices for "
              + describe(reference)
              + " have no addresses with port name "
              + FieldError.quote(portName.get()));
    }
    List<Value> endpoints = new ArrayList<>();
    slices.forEach(slice -> endpoints.addAll(slice.items("endpoints")));
    return new Outcome(Optional.empty(), endpoints);
  }

  private static Outcome unavailable(String reason, String message) {
    return new Outcome(Optional.of(AvailableCondition.unavailable(reason, message)), List.of());
  }

  private static Outcome unknown(String reason, ServicePort service, SpiException failure) {
    String message = describe(service) + " cannot be checked due to: " + failure.getMessage();
    return new Outcome(Optional.of(AvailableCondition.unknown(reason, message)), List.of());
  }

  private static String describe(ServicePort service) {
    return "service/" + service.name() + " in " + FieldError.quote(service.namespace());
  }
}
