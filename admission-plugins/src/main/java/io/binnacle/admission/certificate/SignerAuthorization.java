package io.binnacle.admission.certificate;

import static io.binnacle.admission.AdmissionRequests.oldObject;

import io.binnacle.admission.AdmissionErrors;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;

/// Checks whether a user has a permission for a signer, granted by the signer's name or by
/// `DOMAIN/*` for all signers of a domain. Signers are not API objects; they exist only as names in
/// roles.
///
/// @param authorizer combines all authorizers of the server
record SignerAuthorization(Authorizer authorizer) {
  static final String GROUP = "certificates.k8s.io";

  static boolean isCsr(GroupVersionResource resource) {
    return resource.group().equals(GROUP)
        && resource.resource().equals("certificatesigningrequests");
  }

  /// Allows a change of a CertificateSigningRequest if the user has the permission for the signer
  /// that the stored object names.
  ///
  /// @param verb `approve` or `sign`
  Verdict authorize(AdmissionRequest request, String verb) throws SpiException {
    String signer = oldObject(request, CertificateSigningRequest.TYPE).spec().signerName();
    String domain = signer.split("/", 2)[0];
    return isPermitted(request.user(), verb, signer)
            || isPermitted(request.user(), verb, domain + "/*")
        ? Verdict.allowed()
        : AdmissionErrors.deny(
            request,
            "user not permitted to " + verb + " requests with signerName \"" + signer + "\"");
  }

  private boolean isPermitted(UserInfo user, String verb, String signer) throws SpiException {
    String subresource = "";
    String namespace = "";
    return authorizer.authorize(
            new ResourceAccess(user, verb, GROUP, "*", "signers", subresource, namespace, signer))
        instanceof Decision.Allow;
  }
}
