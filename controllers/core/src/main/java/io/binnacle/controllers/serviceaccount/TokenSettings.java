package io.binnacle.controllers.serviceaccount;

import java.nio.file.Path;
import java.util.Optional;

/// The settings of the controller of tokens, named as kube-controller-manager's flags.
///
/// @param rootCaFile the CA bundle to include in token Secrets; defaults to the cluster CA
/// @param serviceAccountPrivateKeyFile the key that signs the tokens; defaults to the server's
///   signing key
public record TokenSettings(
    Optional<Path> rootCaFile, Optional<Path> serviceAccountPrivateKeyFile) {}
