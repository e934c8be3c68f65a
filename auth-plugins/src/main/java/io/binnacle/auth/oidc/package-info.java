/// Authenticates users by the tokens of OpenID Connect providers, as kube-apiserver does with its
/// flags `--oidc-*` and with an AuthenticationConfiguration.
///
/// [io.binnacle.auth.oidc.AuthenticationConfiguration] is the content of the file;
/// [io.binnacle.auth.oidc.JwtAuthenticatorCompiler] checks it and compiles its expressions;
/// [io.binnacle.auth.oidc.JwtAuthenticator] authenticates the tokens of one issuer, with the keys
/// from its [io.binnacle.auth.oidc.Provider].
@NullMarked
package io.binnacle.auth.oidc;

import org.jspecify.annotations.NullMarked;
