package io.binnacle.admission.owner;

import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;
import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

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
import io.binnacle.views.ListView;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.OwnerReference;
import java.util.List;
import java.util.Optional;

/// The admission plugin OwnerReferencesPermissionEnforcement. The garbage collector deletes objects
/// with their owner, so that only who may delete an object may change its owners. An owner with
/// `blockOwnerDeletion` cannot be deleted before the object, so that it takes the permission to set
/// the owner's finalizers. Thread-safe.
public final class OwnerReferencePermissions implements ValidatingAdmission {
  private static final String FINALIZERS = "finalizers";

  private final Authorizer authorizer;

  /// @param authorizer combines all authorizers of the server
  public OwnerReferencePermissions(Authorizer authorizer) {
    this.authorizer = authorizer;
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    // The status of a pod cannot change its owners, and old kubelets send wrong ones with it.
    return isCreateOrUpdate(operation)
        && !(resource.equals(Pod.TYPE.resource()) && subresource.equals("status"));
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    ListView<OwnerReference> old = oldObject(request).metadata().ownerReferences();
    ListView<OwnerReference> current = object(request).metadata().ownerReferences();
    if (current.equals(old)) {
      return Verdict.allowed();
    }
    if (request.operation() == Operation.UPDATE) {
      Optional<String> refusal = refusal(accessToObject(request));
      if (refusal.isPresent()) {
        return AdmissionErrors.deny(
            request, "cannot set an ownerRef on a resource you can't delete: " + refusal.get());
      }
    }
    List<OwnerReference> blocking =
        current.filter(owner -> isBlocking(owner) && !wasBlocking(old, owner));
    if (blocking.isEmpty() || refusal(accessToAllFinalizers(request.user())).isEmpty()) {
      return Verdict.allowed();
    }
    for (OwnerReference owner : blocking) {
      Verdict verdict = checkFinalizers(request, request.context(), owner);
      if (verdict instanceof Verdict.Denied) {
        return verdict;
      }
    }
    return Verdict.allowed();
  }

  private Verdict checkFinalizers(
      AdmissionRequest request, AdmissionContext context, OwnerReference owner)
      throws SpiException {
    String apiVersion = owner.apiVersion();
    String kind = owner.kind();
    Optional<ScopedResource> resource = context.findResource(GroupVersionKind.of(apiVersion, kind));
    if (resource.isEmpty()) {
      return AdmissionErrors.deny(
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
                owner.name()));
    return refusal.isEmpty()
        ? Verdict.allowed()
        : AdmissionErrors.deny(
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

  private static boolean isBlocking(OwnerReference owner) {
    return owner.blockOwnerDeletion().orElse(false);
  }

  private static boolean wasBlocking(ListView<OwnerReference> old, OwnerReference owner) {
    return old.anyMatch(other -> other.uid().equals(owner.uid()) && isBlocking(other));
  }
}
