package io.binnacle.admission.certificate;

import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;
import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.kinds.meta.GarbageCollectorFields;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.certificates.v1.ClusterTrustBundle;

/// The admission plugin ClusterTrustBundleAttest: only users with the permission `attest` for a
/// signer may create or change its ClusterTrustBundles. Thread-safe.
public record ClusterTrustBundleAttest(SignerAuthorization signers) implements ValidatingAdmission {
  public static ClusterTrustBundleAttest of(PluginContext context) {
    return new ClusterTrustBundleAttest(new SignerAuthorization(context.authorizer()));
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isCreateOrUpdate(operation)
        && resource
            .qualifiedResource()
            .equals(ClusterTrustBundle.TYPE.resource().qualifiedResource());
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    ClusterTrustBundle bundle = object(request, ClusterTrustBundle.TYPE);
    String signer = bundle.spec().signerName();
    boolean isAllowed =
        signer.isEmpty()
            || (request.operation() == Operation.UPDATE
                && GarbageCollectorFields.onlyTheseChange(oldObject(request).json(), bundle.json()))
            || signers.isPermitted(request.user(), "attest", signer);
    return isAllowed
        ? Verdict.allowed()
        : AdmissionErrors.deny(
            request, "user not permitted to attest for signerName \"" + signer + "\"");
  }
}
