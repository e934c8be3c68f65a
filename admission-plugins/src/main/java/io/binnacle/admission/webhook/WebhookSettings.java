package io.binnacle.admission.webhook;

import java.nio.file.Path;
import java.util.Optional;

/// The configuration of either plugin.
///
/// @param kubeConfigFile a kubeconfig whose users provide the credentials for calling webhooks
/// @param staticManifestsDir a directory with webhook configurations that apply before those of the
///   API (Kubernetes 1.37)
/// @param staticOrder when mutating webhooks from that directory are called: `StaticFirst`, which
///   is the default, `StaticLast`, or `ByName` of all configurations
public record WebhookSettings(
    Optional<Path> kubeConfigFile,
    Optional<Path> staticManifestsDir,
    Optional<String> staticOrder) {
  public WebhookSettings {
    kubeConfigFile = kubeConfigFile.filter(path -> !path.toString().isEmpty());
    staticManifestsDir = staticManifestsDir.filter(path -> !path.toString().isEmpty());
    staticOrder = staticOrder.filter(order -> !order.isEmpty());
  }
}
