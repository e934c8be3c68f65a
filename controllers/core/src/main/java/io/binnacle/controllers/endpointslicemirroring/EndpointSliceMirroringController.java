package io.binnacle.controllers.endpointslicemirroring;

import io.binnacle.controllers.common.service.ManagedSlices;
import io.binnacle.controllers.common.service.SliceChanges;
import io.binnacle.spi.Default;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Endpoints;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Copies Endpoints that users have created, for Services without a selector, to EndpointSlices,
/// since clients such as kube-proxy read only EndpointSlices.
public final class EndpointSliceMirroringController implements TypedController {
  /// The maximum number of endpoints that the API server accepts in a slice.
  private static final int MAX_CAPACITY = 1000;

  private static final String SKIP = "endpointslice.kubernetes.io/skip-mirror";

  /// Marks Endpoints that programs use as a lock for leader election.
  private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";

  private final int capacity;
  private final TypedInformer<Service> services;
  private final TypedInformer<Endpoints> endpoints;
  private final ManagedSlices slices;
  private final MemoryAccounting memory;

  /// The settings, named like the flags of kube-controller-manager.
  ///
  /// @param mirroringMaxEndpointsPerSubset the maximum number of addresses to mirror from each
  ///   subset
  public record Settings(@Default("1000") int mirroringMaxEndpointsPerSubset) {}

  public EndpointSliceMirroringController(Settings settings, PluginContext context)
      throws SpiException {
    this.memory = context.memory();
    this.capacity = settings.mirroringMaxEndpointsPerSubset();
    if (capacity < 1 || capacity > MAX_CAPACITY) {
      throw SpiException.misconfigured(
          "mirroring-max-endpoints-per-subset must be between 1 and "
              + MAX_CAPACITY
              + ", not "
              + capacity);
    }
    this.services = TypedInformer.of(context, Service.TYPE);
    this.endpoints = TypedInformer.of(context, Endpoints.TYPE);
    this.slices =
        new ManagedSlices(MirroredSlices.MANAGER, TypedInformer.of(context, EndpointSlice.TYPE));
  }

  /// As in kube-controller-manager.
  @Override
  public Duration firstRetryDelay() {
    return Duration.ofSeconds(1);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(Service.TYPE),
        Triggers.self(Endpoints.TYPE),
        Triggers.of(EndpointSlice.TYPE, slices::serviceOf));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    Optional<Endpoints> mirrored =
        services
            .get(key)
            .filter(service -> service.spec().selector().isEmpty())
            .flatMap(_ -> endpoints.get(key))
            .filter(EndpointSliceMirroringController::isMirrored);
    List<EndpointSlice> desired =
        mirrored.map(found -> desiredSlices(found, client)).orElse(List.of());
    SliceChanges changes = SliceReplacement.plan(slices.of(key), desired);
    changes.write(mirrored.map(Endpoints::isBeingDeleted).orElse(true), client);
    return new Result.Done();
  }

  private static boolean isMirrored(Endpoints found) {
    return !found.label(SKIP).equals(Optional.of("true")) && found.annotation(LEADER).isEmpty();
  }

  private List<EndpointSlice> desiredSlices(Endpoints found, TypedClient client) {
    MirroredSlices desired = MirroredSlices.of(found, capacity, memory);
    if (desired.skipped() > 0) {
      client.recordEvent(
          found,
          EventType.WARNING,
          "TooManyAddressesToMirror",
          ("A max of %d addresses can be mirrored to EndpointSlices per Endpoints subset."
                  + " %d addresses were skipped")
              .formatted(capacity, desired.skipped()));
    }
    return desired.slices();
  }
}
