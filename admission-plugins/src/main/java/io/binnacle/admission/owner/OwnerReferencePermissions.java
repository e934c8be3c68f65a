package io.binnacle.admission.owner;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ScopedResource;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// The admission plugin OwnerReferencesPermissionEnforcement. The garbage collector deletes objects
/// with their owner, so that only who may delete an object may change its owners. An owner with
/// `blockOwnerDeletion` cannot be deleted before the object, so that it takes the permission to set
/// the owner's finalizers. Thread-safe.
///
/// @param authorizer combines all authorizers of the server
public record OwnerReferencePermissions(Authorizer authorizer) implements ValidatingAdmission {
  private static final GroupVersionResource PODS = GroupVersionResource.core("pods");
  private static final String FINALIZERS = "finalizers";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    // The status of a pod cannot change its owners, and old kubelets send wrong ones with it.
    return (operation == Operation.CREATE || operation == Operation.UPDATE)
        && !(resource.equals(PODS) && subresource.equals("status"));
  }

  @Override
  public Verdict validate(AdmissionRequest request, AdmissionContext context) throws SpiException {
    List<Value> old = owners(request.oldObject());
    List<Value> current = owners(request.object());
    if (current.equals(old)) {
      return Verdict.allowed();
    }
    if (request.operation() == Operation.UPDATE) {
      Optional<String> refusal = refusal(accessToObject(request));
      if (refusal.isPresent()) {
        return denied(
            request, "cannot set an ownerRef on a resource you can't delete: " + refusal.get());
      }
    }
    List<ObjectValue> blocking =
        current.stream()
            .map(ObjectValue.class::cast)
            .filter(owner -> isBlocking(owner) && !wasBlocking(old, owner))
            .toList();
    if (blocking.isEmpty() || refusal(accessToAllFinalizers(request.user())).isEmpty()) {
      return Verdict.allowed();
    }
    for (ObjectValue owner : blocking) {
      Verdict verdict = checkFinalizers(request, context, owner);
      if (verdict instanceof Verdict.Denied) {
        return verdict;
      }
    }
    return Verdict.allowed();
  }

  private Verdict checkFinalizers(
      AdmissionRequest request, AdmissionContext context, ObjectValue owner) throws SpiException {
    String apiVersion = owner.text("apiVersion").orElse("");
    String kind = owner.text("kind").orElse("");
    Optional<ScopedResource> resource = context.findResource(GroupVersionKind.of(apiVersion, kind));
    if (resource.isEmpty()) {
      return denied(
          request,
          "cannot set blockOwnerDeletion in this case because cannot find RESTMapping for"
              + " APIVersion "
              + apiVersion
              + " Kind "
              + kind
              + ": no matches for kind \""
              + kind
              + "\" in version \""
              + apiVersion
              + "\"");
    }
    GroupVersionResource address = resource.get().resource();
    Optional<String> refusal =
        refusal(
            new ResourceAccess(
                request.user(),
                "update",
                address.group(),
                address.version(),
                address.resource(),
                FINALIZERS,
                // An owner in a namespace is in that of the object.
                resource.get().namespaced() ? request.key().namespace() : "",
                owner.text("name").orElse("")));
    return refusal.isEmpty()
        ? Verdict.allowed()
        : denied(
            request,
            "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set"
                + " finalizers on: "
                + refusal.get());
  }

  private static ResourceAccess accessToObject(AdmissionRequest request) {
    GroupVersionResource resource = request.resource();
    return new ResourceAccess(
        request.user(),
        "delete",
        resource.group(),
        resource.version(),
        resource.resource(),
        request.subresource(),
        request.key().namespace(),
        request.key().name());
  }

  private static ResourceAccess accessToAllFinalizers(UserInfo user) {
    String namespace = "";
    return new ResourceAccess(user, "update", "*", "*", "*", FINALIZERS, namespace, "*");
  }

  /// Returns why a user may not do something, as upstream words it; empty if the user may.
  private Optional<String> refusal(ResourceAccess access) throws SpiException {
    Decision decision = authorizer.authorize(access);
    return decision instanceof Decision.Allow
        ? Optional.empty()
        : Optional.of(decision.reason() + ", <nil>");
  }

  private static Verdict denied(AdmissionRequest request, String reason) {
    return new Verdict.Denied(AdmissionErrors.forbidden(request, reason));
  }

  private static List<Value> owners(Optional<ObjectValue> object) {
    return object.orElse(ObjectValue.empty()).items("metadata", "ownerReferences");
  }

  private static boolean isBlocking(ObjectValue owner) {
    return owner.flag("blockOwnerDeletion");
  }

  private static boolean wasBlocking(List<Value> old, ObjectValue owner) {
    return old.stream()
        .map(ObjectValue.class::cast)
        .anyMatch(other -> other.text("uid").equals(owner.text("uid")) && isBlocking(other));
  }
}
