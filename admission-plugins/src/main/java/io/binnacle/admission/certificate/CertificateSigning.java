package io.binnacle.admission.certificate;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;

/// The admission plugin CertificateSigning: only users with the permission `sign` for the signer
/// may change the certificate or the conditions of a CertificateSigningRequest. Thread-safe.
public record CertificateSigning(SignerAuthorization signers) implements ValidatingAdmission {
  public static CertificateSigning of(PluginContext context) {
    return new CertificateSigning(new SignerAuthorization(context.authorizer()));
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.UPDATE
        && subresource.equals("status")
        && SignerAuthorization.isSigningRequest(resource);
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    ObjectValue updated = request.object().orElse(ObjectValue.empty());
    ObjectValue old = request.oldObject().orElse(ObjectValue.empty());
    boolean changed =
        !updated.at("status", "certificate").equals(old.at("status", "certificate"))
            || !updated.items("status", "conditions").equals(old.items("status", "conditions"));
    return changed ? signers.authorize(request, "sign") : Verdict.allowed();
  }
}
