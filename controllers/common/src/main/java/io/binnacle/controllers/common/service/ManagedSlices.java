package io.binnacle.controllers.common.service;

import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.MapView;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.util.List;

/// The EndpointSlices that one controller manages. Other controllers have other names in the label
/// `managed-by` of their slices, which are not changed. Thread-safe.
public final class ManagedSlices {
  public static final String SERVICE_NAME = "kubernetes.io/service-name";
  public static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

  private static final Indexer<EndpointSlice> MANAGER_AND_SERVICE =
      new Indexer<>(EndpointSlice.TYPE, ManagedSlices::managerAndService);

  private final String manager;
  private final TypedInformer.Index<EndpointSlice> byManagerAndService;

  /// @param manager the value of the label `managed-by`
  public ManagedSlices(String manager, TypedInformer<EndpointSlice> slices) {
    this.manager = manager;
    this.byManagerAndService = slices.index(MANAGER_AND_SERVICE);
  }

  private static List<String> managerAndService(EndpointSlice slice) {
    return slice
        .label(MANAGED_BY)
        .flatMap(
            managedBy ->
                slice.label(SERVICE_NAME).map(name -> indexValue(managedBy, key(slice, name))))
        .stream()
        .toList();
  }

  private static ObjectKey key(EndpointSlice slice, String service) {
    return new ObjectKey(slice.namespace(), service);
  }

  private static String indexValue(String manager, ObjectKey service) {
    return manager + " " + service;
  }

  /// Returns the slices of a Service that are not being deleted.
  public List<EndpointSlice> of(ObjectKey service) {
    return byManagerAndService.get(indexValue(manager, service)).stream()
        .filter(slice -> !slice.isBeingDeleted())
        .toList();
  }

  /// Returns the Service of a slice; nothing for the slices of other controllers.
  public List<ObjectKey> serviceOf(EndpointSlice slice) {
    return slice.label(MANAGED_BY).stream()
        .filter(manager::equals)
        .flatMap(_ -> slice.label(SERVICE_NAME).stream())
        .map(name -> key(slice, name))
        .toList();
  }

  /// Returns `labels` and the two by which the slices of a Service are found.
  public static MapView<String> label(MapView<String> labels, String manager, String service) {
    return labels.with(SERVICE_NAME, service).with(MANAGED_BY, manager);
  }
}
