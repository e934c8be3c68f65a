/// Tokens of service accounts: TokenRequests, signing, and the OpenID Connect documents for
/// verification.
@NullMarked
package io.binnacle.apis.token;

import org.jspecify.annotations.NullMarked;
