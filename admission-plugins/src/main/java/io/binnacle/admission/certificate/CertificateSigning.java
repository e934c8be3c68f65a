package io.binnacle.admission.certificate;

import static io.binnacle.admission.AdmissionRequests.object;
import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;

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
        && SignerAuthorization.isCsr(resource);
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    var updated = object(request, CertificateSigningRequest.TYPE).status();
    var old = oldObject(request, CertificateSigningRequest.TYPE).status();
    boolean changed =
        !updated.certificate().equals(old.certificate())
            || !updated.conditions().equals(old.conditions());
    return changed ? signers.authorize(request, "sign") : Verdict.allowed();
  }
}
