package io.binnacle.admission.node;

import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.authentication.v1.BoundObjectReference;
import io.binnacle.views.authentication.v1.TokenRequest;
import io.binnacle.views.authentication.v1.TokenRequestSpec;
import io.binnacle.views.client.TypedReader;
import io.binnacle.views.core.v1.Pod;
import java.util.List;

/// Lets a kubelet request tokens only for pods on its node, and for the audiences that these pods
/// use.
final class TokenRestriction {
  private static final String AUDIENCE_VERB = "request-serviceaccounts-token-audience";

  private final TypedReader objects;
  private final Authorizer authorizer;
  private final KubernetesFeatures features;

  TokenRestriction(TypedReader objects, Authorizer authorizer, KubernetesFeatures features) {
    this.objects = objects;
    this.authorizer = authorizer;
    this.features = features;
  }

  void check(String node, AdmissionRequest request) throws Refusal, SpiException {
    if (request.operation() != Operation.CREATE || !request.subresource().equals("token")) {
      return;
    }
    TokenRequestSpec token = TokenRequest.of(object(request).json()).spec();
    BoundObjectReference reference = token.boundObjectRef();
    String name = reference.name();
    if (!reference.apiVersion().equals("v1") || !reference.kind().equals("Pod") || name.isEmpty()) {
      throw Refusal.of("node requested token not bound to a pod");
    }
    String uid = reference.uid();
    if (uid.isEmpty()) {
      throw Refusal.of("node requested token with a pod binding without a uid");
    }
    Pod pod = PodRestriction.pod(objects, new ObjectKey(request.key().namespace(), name));
    if (!uid.equals(pod.uid())) {
      throw Refusal.of(
          "the UID in the bound object reference ("
              + uid
              + ") does not match the UID in record. The object might have been deleted and then"
              + " recreated");
    }
    if (!pod.spec().nodeName().equals(node)) {
      throw Refusal.of("node requested token bound to a pod scheduled on a different node");
    }
    checkAudience(request, pod, token.audiences());
  }

  private void checkAudience(AdmissionRequest request, Pod pod, List<String> requested)
      throws Refusal, SpiException {
    if (requested.size() > 1) {
      throw Refusal.of("node may only request 0 or 1 audiences");
    }
    String audience = requested.isEmpty() ? "" : requested.getFirst();
    PodAudiences.Result result = new PodAudiences(objects).check(pod, audience);
    if (result.isUsed()) {
      return;
    }
    boolean hasError = !result.error().isEmpty();
    boolean isAllowed =
        (!hasError || VersionChange.AUDIENCE_PERMISSION_OUTWEIGHS_ERROR.isIn(features))
            && mayRequest(request, audience);
    if (!isAllowed && hasError) {
      throw Refusal.of("error validating audience \"" + audience + "\": " + result.error());
    }
    if (!isAllowed) {
      String denial = request.user().name() + " is not authorized to request tokens for ";
      throw Refusal.of(
          VersionChange.AUDIENCE_DENIAL_MESSAGE.isIn(features)
              ? denial + "audience " + FieldError.quote(audience)
              : "audience \""
                  + audience
                  + "\" not found in pod spec volume, "
                  + denial
                  + "this audience");
    }
  }

  private boolean mayRequest(AdmissionRequest request, String audience) throws SpiException {
    ResourceAccess access =
        new ResourceAccess(
            request.user(),
            AUDIENCE_VERB,
            "",
            "v1",
            audience,
            "",
            request.key().namespace(),
            request.key().name());
    return authorizer.authorize(access) instanceof Decision.Allow;
  }
}
