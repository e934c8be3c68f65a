package io.binnacle.admission.certificate;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;

/// The admission plugin CertificateApproval: only users with the permission `approve` for the
/// signer may change the approval of a CertificateSigningRequest. Thread-safe.
public record CertificateApproval(SignerAuthorization signers) implements ValidatingAdmission {
  public static CertificateApproval of(PluginContext context) {
    return new CertificateApproval(new SignerAuthorization(context.authorizer()));
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.UPDATE
        && subresource.equals("approval")
        && SignerAuthorization.isCsr(resource);
  }

  @Override
  public Verdict validate(AdmissionRequest request) throws SpiException {
    return signers.authorize(request, "approve");
  }
}
