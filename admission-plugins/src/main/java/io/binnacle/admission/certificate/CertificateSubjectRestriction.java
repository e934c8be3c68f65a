package io.binnacle.admission.certificate;

import static io.binnacle.admission.AdmissionRequests.object;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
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
        && SignerAuthorization.isCsr(resource);
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    CertificateSigningRequest csr = object(request, CertificateSigningRequest.TYPE);
    if (!csr.spec().signerName().equals(CLIENT_SIGNER)) {
      return Verdict.allowed();
    }
    List<String> groups;
    try {
      groups = Csr.of(csr.json()).subject().organizations();
    } catch (CertificateParsingException e) {
      return AdmissionErrors.deny(request, "failed to parse CSR: " + e.getMessage());
    }
    return groups.contains(UserInfo.MASTERS)
        ? AdmissionErrors.deny(
            request,
            "use of "
                + CLIENT_SIGNER
                + " signer with "
                + UserInfo.MASTERS
                + " group is not allowed")
        : Verdict.allowed();
  }
}
