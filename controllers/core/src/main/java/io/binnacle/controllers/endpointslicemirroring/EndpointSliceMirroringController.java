package io.binnacle.controllers.endpointslicemirroring;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.ManagedSlices;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Copies Endpoints that users have created, for Services without a selector, to EndpointSlices,
/// since clients such as kube-proxy read only EndpointSlices.
public final class EndpointSliceMirroringController implements Controller {
  /// The maximum number of endpoints that the API server accepts in a slice.
  private static final int MAX_CAPACITY = 1000;

  private static final GroupVersionResource SERVICES = GroupVersionResource.core("services");
  private static final GroupVersionResource ENDPOINTS = GroupVersionResource.core("endpoints");

  private static final String SKIP = "endpointslice.kubernetes.io/skip-mirror";

  /// Marks Endpoints that programs use as a lock for leader election.
  private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";

  private final int capacity;
  private final Informer services;
  private final Informer endpoints;
  private final ManagedSlices slices;

  /// The settings, named like the flags of kube-controller-manager.
  ///
  /// @param mirroringMaxEndpointsPerSubset the maximum number of addresses to mirror from each
  ///   subset
  public record Settings(@Default("1000") int mirroringMaxEndpointsPerSubset) {}

  public EndpointSliceMirroringController(Settings settings, PluginContext context)
      throws SpiException {
    this.capacity = settings.mirroringMaxEndpointsPerSubset();
    if (capacity < 1 || capacity > MAX_CAPACITY) {
      throw SpiException.misconfigured(
          "mirroring-max-endpoints-per-subset must be between 1 and "
              + MAX_CAPACITY
              + ", not "
              + capacity);
    }
    this.services = context.informer(SERVICES);
    this.endpoints = context.informer(ENDPOINTS);
    this.slices =
        new ManagedSlices(MirroredSlices.MANAGER, context.informer(ManagedSlices.RESOURCE));
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Trigger.self(SERVICES),
        Trigger.self(ENDPOINTS),
        new Trigger(ManagedSlices.RESOURCE, slices::serviceOf));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    Optional<ObjectValue> mirrored =
        services
            .get(key)
            .filter(
                service -> service.object("spec", "selector").filter(s -> !s.isEmpty()).isEmpty())
            .flatMap(_ -> endpoints.get(key))
            .filter(EndpointSliceMirroringController::isMirrored);
    List<ObjectValue> desired =
        mirrored.map(found -> desiredSlices(found, client)).orElse(List.of());
    SliceReplacement replacement = new SliceReplacement(slices.of(key), desired);
    if (mirrored.filter(found -> !ObjectMeta.isBeingDeleted(found)).isPresent()) {
      ManagedSlices.create(replacement.created(), client);
    }
    ManagedSlices.update(replacement.updated(), client);
    ManagedSlices.delete(replacement.deleted(), client);
    return new Result.Done();
  }

  private static boolean isMirrored(ObjectValue found) {
    return !ObjectMeta.labels(found).hasTextAt("true", SKIP)
        && ObjectMeta.annotation(found, LEADER).isEmpty();
  }

  private List<ObjectValue> desiredSlices(ObjectValue found, ControllerClient client) {
    MirroredSlices desired = MirroredSlices.of(found, capacity);
    if (desired.skipped() > 0) {
      client.recordEvent(
          found.with("apiVersion", Value.of("v1")).with("kind", Value.of("Endpoints")),
          EventType.WARNING,
          "TooManyAddressesToMirror",
          ("A max of %d addresses can be mirrored to EndpointSlices per Endpoints subset."
                  + " %d addresses were skipped")
              .formatted(capacity, desired.skipped()));
    }
    return desired.slices();
  }
}
