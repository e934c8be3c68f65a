package io.binnacle.spi.admission;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// A request to an admission plugin, with the content of an `admission.k8s.io/v1 AdmissionRequest`.
///
/// @param operation the operation of the request
/// @param kind the type of `object`
/// @param resource the resource addressed
/// @param subresource e.g. `status`; empty for the resource itself
/// @param key namespace and name; the name is empty until it is generated
/// @param user the user who makes the request
/// @param object the object as it would be stored; for [Operation#CONNECT] the options of the
///   connection, e.g. a `PodExecOptions`; absent on deletion
/// @param oldObject the object as stored; absent on creation and for [Operation#CONNECT]
/// @param options the request's options as an object, e.g. a `CreateOptions`
/// @param dryRun whether nothing will be stored
/// @param context has more about the request, such as its Namespace, until the plugin returns
public record AdmissionRequest(
    Operation operation,
    GroupVersionKind kind,
    GroupVersionResource resource,
    String subresource,
    ObjectKey key,
    UserInfo user,
    Optional<ObjectValue> object,
    Optional<ObjectValue> oldObject,
    ObjectValue options,
    boolean dryRun,
    AdmissionContext context) {

  /// Creates a request outside a server, for example in a unit test. Its context cannot read the
  /// Namespace or convert objects, and discards warnings.
  public AdmissionRequest(
      Operation operation,
      GroupVersionKind kind,
      GroupVersionResource resource,
      String subresource,
      ObjectKey key,
      UserInfo user,
      Optional<ObjectValue> object,
      Optional<ObjectValue> oldObject,
      ObjectValue options,
      boolean dryRun) {
    this(
        operation,
        kind,
        resource,
        subresource,
        key,
        user,
        object,
        oldObject,
        options,
        dryRun,
        DetachedAdmissionContext.INSTANCE);
  }

  /// Returns this request with another context.
  public AdmissionRequest withContext(AdmissionContext other) {
    return new AdmissionRequest(
        operation,
        kind,
        resource,
        subresource,
        key,
        user,
        object,
        oldObject,
        options,
        dryRun,
        other);
  }

  /// Returns this request with another object.
  public AdmissionRequest withObject(ObjectValue changed) {
    return new AdmissionRequest(
        operation,
        kind,
        resource,
        subresource,
        key,
        user,
        Optional.of(changed),
        oldObject,
        options,
        dryRun,
        context);
  }
}
