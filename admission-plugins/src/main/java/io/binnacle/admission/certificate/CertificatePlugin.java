package io.binnacle.admission.certificate;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugins `certificate-approval`, `certificate-signing` and
/// `certificate-subject-restriction`.
///
/// They are plugins rather than part of the kernel, so that they can be disabled as in
/// kube-apiserver. They check permissions with [io.binnacle.spi.PluginContext#authorizer].
public final class CertificatePlugin implements Plugin {
  private static final int APPROVAL_ORDER = 1_600;
  private static final int SIGNING_ORDER = 1_700;
  private static final int SUBJECT_ORDER = 1_900;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "certificate-approval",
            APPROVAL_ORDER,
            context -> new CertificateApproval(new SignerAuthorization(context.authorizer()))),
        SimpleAdmissionFactory.of(
            "certificate-signing",
            SIGNING_ORDER,
            context -> new CertificateSigning(new SignerAuthorization(context.authorizer()))),
        SimpleAdmissionFactory.of(
            "certificate-subject-restriction",
            SUBJECT_ORDER,
            _ -> new CertificateSubjectRestriction()));
  }
}
