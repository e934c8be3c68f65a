package io.binnacle.controllers.serviceaccount;

import java.nio.file.Path;
import java.util.Optional;

/// The settings of the controller of tokens, named as kube-controller-manager's flags.
///
/// @param rootCaFile the certificates of the authority that a token's Secret contains; the server's
///   own if unset
/// @param serviceAccountPrivateKeyFile the key that signs the tokens; the server's own if unset
record TokenSettings(Optional<Path> rootCaFile, Optional<Path> serviceAccountPrivateKeyFile) {}
