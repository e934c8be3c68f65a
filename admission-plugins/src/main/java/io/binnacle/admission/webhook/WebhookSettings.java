package io.binnacle.admission.webhook;

import java.nio.file.Path;
import java.util.Optional;

/// The configuration of either plugin.
///
/// @param kubeConfigFile a kubeconfig whose users provide the credentials for calling webhooks
public record WebhookSettings(Optional<Path> kubeConfigFile) {}
