package io.binnacle.admission.webhook;

import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.UserInfo;

/// The requests for which no webhook of the API is called, so that a broken webhook cannot prevent
/// the repair of the cluster.
final class WebhookExemptions {
  static final String REGISTRATION = "admissionregistration.k8s.io";

  private static final String SERVER_USER = "system:apiserver";
  private static final GroupVersionResource LEASES =
      new GroupVersionResource("coordination.k8s.io", "v1", "leases");

  private WebhookExemptions() {}

  /// Webhook configurations and admission policies are exempt, as in Kubernetes: otherwise a broken
  /// webhook could prevent its own removal.
  static boolean isExempt(GroupVersionResource resource) {
    return resource.group().equals(REGISTRATION);
  }

  /// The servers' own Leases and join tokens are exempt, because leader election and membership do
  /// not depend on webhooks in etcd either. Only `system:masters` qualifies, which can delete any
  /// webhook anyway, so nobody escapes a policy by the shape of an object.
  static boolean isExempt(AdmissionRequest request) {
    return request.user().groups().contains(UserInfo.MASTERS)
        && request.key().namespace().equals(BootstrapTokenSecret.NAMESPACE)
        && (isServerLease(request) || isJoinToken(request));
  }

  /// Webhooks from files also restrict `system:masters`, so only the servers' user is exempt. An
  /// administrator can impersonate it; policies from files have no exemption.
  static boolean isExemptFromStaticWebhooks(AdmissionRequest request) {
    return request.user().name().equals(SERVER_USER) && isExempt(request);
  }

  private static boolean isServerLease(AdmissionRequest request) {
    return request.resource().equals(LEASES) && request.user().name().equals(SERVER_USER);
  }

  private static boolean isJoinToken(AdmissionRequest request) {
    return request.resource().equals(BootstrapTokenSecret.SECRETS)
        && request
            .object()
            .or(request::oldObject)
            .flatMap(BootstrapTokenSecret::of)
            .filter(BootstrapTokenSecret::isJoinToken)
            .isPresent();
  }
}
