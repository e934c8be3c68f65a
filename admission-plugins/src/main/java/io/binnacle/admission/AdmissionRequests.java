package io.binnacle.admission;

import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Mutation;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.View;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.PodSpec;
import java.util.List;
import java.util.stream.Stream;

/// Reads the objects of admission requests as views, and builds mutations from views.
public final class AdmissionRequests {
  private AdmissionRequests() {}

  /// Returns the new object; an empty one if the request has none.
  public static <T extends ResourceObject<T>> T object(
      AdmissionRequest request, ResourceType<T> type) {
    return type.view(request.object().orElse(ObjectValue.empty()));
  }

  public static AnyObject object(AdmissionRequest request) {
    return AnyObject.of(request.object().orElse(ObjectValue.empty()));
  }

  /// Returns the stored object; an empty one if the request has none.
  public static <T extends ResourceObject<T>> T oldObject(
      AdmissionRequest request, ResourceType<T> type) {
    return type.view(request.oldObject().orElse(ObjectValue.empty()));
  }

  public static AnyObject oldObject(AdmissionRequest request) {
    return AnyObject.of(request.oldObject().orElse(ObjectValue.empty()));
  }

  /// Returns the name in the request's path, or else that of its object.
  public static String name(AdmissionRequest request) {
    return request.key().name().isEmpty() ? object(request).name() : request.key().name();
  }

  public static boolean isCreateOrUpdate(Operation operation) {
    return operation == Operation.CREATE || operation == Operation.UPDATE;
  }

  public static Mutation changed(View<?> object) {
    return new Mutation.Changed(object.json(), List.of());
  }

  public static <V extends View<V>> Mutation changedIfDifferent(V before, V after) {
    return after.equals(before) ? new Mutation.Unchanged() : changed(after);
  }

  /// Returns the init containers, containers and ephemeral containers, in this order.
  public static List<Container> allContainers(PodSpec spec) {
    return Stream.of(spec.initContainers(), spec.containers(), ephemeralContainers(spec))
        .flatMap(List::stream)
        .toList();
  }

  /// An ephemeral container has all the fields of a container.
  public static List<Container> ephemeralContainers(PodSpec spec) {
    return spec.ephemeralContainers().stream().map(each -> Container.of(each.json())).toList();
  }
}
