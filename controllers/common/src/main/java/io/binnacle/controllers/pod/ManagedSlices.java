package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.function.Function;

/// The EndpointSlices that one controller manages. Other controllers have other names in the label
/// `managed-by` of their slices, which are not changed. Thread-safe.
public final class ManagedSlices {
  public static final GroupVersionResource RESOURCE =
      new GroupVersionResource("discovery.k8s.io", "v1", "endpointslices");
  public static final String SERVICE_NAME = "kubernetes.io/service-name";
  public static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

  private static final Function<ObjectValue, List<String>> MANAGER_AND_SERVICE =
      ManagedSlices::managerAndService;

  private final String manager;
  private final Informer.Index byManagerAndService;

  /// @param manager the value of the label `managed-by`
  public ManagedSlices(String manager, Informer slices) {
    this.manager = manager;
    this.byManagerAndService = slices.index(MANAGER_AND_SERVICE);
  }

  private static List<String> managerAndService(ObjectValue slice) {
    ObjectValue labels = ObjectMeta.labels(slice);
    return labels
        .text(MANAGED_BY)
        .flatMap(
            managedBy ->
                labels.text(SERVICE_NAME).map(name -> indexValue(managedBy, key(slice, name))))
        .stream()
        .toList();
  }

  private static ObjectKey key(ObjectValue slice, String service) {
    return new ObjectKey(ObjectMeta.namespace(slice), service);
  }

  private static String indexValue(String manager, ObjectKey service) {
    return manager + " " + service;
  }

  /// Returns the slices of a Service that are not being deleted.
  public List<ObjectValue> of(ObjectKey service) {
    return byManagerAndService.get(indexValue(manager, service)).stream()
        .filter(slice -> !ObjectMeta.isBeingDeleted(slice))
        .toList();
  }

  /// Returns the Service of a slice; nothing for the slices of other controllers.
  public List<ObjectKey> serviceOf(ObjectValue slice) {
    ObjectValue labels = ObjectMeta.labels(slice);
    return labels.text(MANAGED_BY).stream()
        .filter(manager::equals)
        .flatMap(_ -> labels.text(SERVICE_NAME).stream())
        .map(name -> key(slice, name))
        .toList();
  }

  /// Returns `labels` and the two by which the slices of a Service are found.
  public static ObjectValue label(ObjectValue labels, String manager, String service) {
    return labels.with(SERVICE_NAME, Value.of(service)).with(MANAGED_BY, Value.of(manager));
  }

  /// Creates slices, unless the namespace is being deleted.
  public static void create(List<ObjectValue> slices, ControllerClient client)
      throws SpiException, InterruptedException {
    ConcurrentCalls.forEach(slices, slice -> create(slice, client)).check();
  }

  private static void create(ObjectValue slice, ControllerClient client) throws SpiException {
    try {
      var _ = client.create(RESOURCE, ObjectMeta.namespace(slice), slice);
    } catch (ApiFailure e) {
      if (!ApiFailures.isNamespaceTerminating(e)) {
        throw e;
      }
    }
  }

  public static void update(List<ObjectValue> slices, ControllerClient client)
      throws SpiException, InterruptedException {
    ConcurrentCalls.forEach(slices, slice -> update(slice, client)).check();
  }

  private static void update(ObjectValue slice, ControllerClient client) throws SpiException {
    var _ = client.update(RESOURCE, "", slice);
  }

  public static void delete(List<ObjectValue> slices, ControllerClient client)
      throws SpiException, InterruptedException {
    ConcurrentCalls.forEach(slices, slice -> delete(slice, client)).check();
  }

  private static void delete(ObjectValue slice, ControllerClient client) throws SpiException {
    try {
      client.delete(RESOURCE, ObjectMeta.key(slice), ObjectValue.empty());
    } catch (ApiFailure e) {
      if (!ApiFailures.isNotFound(e)) {
        throw e;
      }
    }
  }
}
