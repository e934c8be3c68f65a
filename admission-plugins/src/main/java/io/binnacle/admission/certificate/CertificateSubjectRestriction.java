package io.binnacle.admission.certificate;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.x509.Csr;
import java.security.cert.CertificateParsingException;
import java.util.List;

/// The admission plugin CertificateSubjectRestriction: denies requests for client certificates of
/// the group `system:masters`, which bypasses authorization. Thread-safe.
public final class CertificateSubjectRestriction implements ValidatingAdmission {
  private static final String CLIENT_SIGNER = "kubernetes.io/kube-apiserver-client";

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return operation == Operation.CREATE
        && subresource.isEmpty()
        && SignerAuthorization.isSigningRequest(resource);
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    ObjectValue signingRequest = request.object().orElse(ObjectValue.empty());
    if (!signingRequest.hasTextAt(CLIENT_SIGNER, "spec", "signerName")) {
      return Verdict.allowed();
    }
    List<String> groups;
    try {
      groups = Csr.of(signingRequest).subject().organizations();
    } catch (CertificateParsingException e) {
      return new Verdict.Denied(
          AdmissionErrors.forbidden(request, "failed to parse CSR: " + e.getMessage()));
    }
    return groups.contains(UserInfo.MASTERS)
        ? new Verdict.Denied(
            AdmissionErrors.forbidden(
                request,
                "use of "
                    + CLIENT_SIGNER
                    + " signer with "
                    + UserInfo.MASTERS
                    + " group is not allowed"))
        : Verdict.allowed();
  }
}
