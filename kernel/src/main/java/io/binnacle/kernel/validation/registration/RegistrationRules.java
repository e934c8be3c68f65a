package io.binnacle.kernel.validation.registration;

import io.binnacle.kernel.validation.KindRules;
import java.util.Map;

/// Lists the validation rules for APIServices, webhook configurations, admission policies and
/// CertificateSigningRequests, keyed by `resource.group`.
public final class RegistrationRules {
  private static final String ADMISSION = ".admissionregistration.k8s.io";

  private RegistrationRules() {}

  public static Map<String, KindRules> all() {
    return Map.of(
        "apiservices.apiregistration.k8s.io",
        new ApiServiceRules(),
        "certificatesigningrequests.certificates.k8s.io",
        new CertificateSigningRequestRules(),
        "mutatingwebhookconfigurations" + ADMISSION,
        new WebhookRules(),
        "validatingwebhookconfigurations" + ADMISSION,
        new WebhookRules(),
        "validatingadmissionpolicies" + ADMISSION,
        AdmissionPolicyRules.VALIDATING,
        "mutatingadmissionpolicies" + ADMISSION,
        AdmissionPolicyRules.MUTATING,
        "validatingadmissionpolicybindings" + ADMISSION,
        PolicyBindingRules.VALIDATING,
        "mutatingadmissionpolicybindings" + ADMISSION,
        PolicyBindingRules.MUTATING);
  }
}
