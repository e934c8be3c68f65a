/// Reads certificate requests and signs certificates.
@NullMarked
package io.binnacle.controllers.certificate.crypto;

import org.jspecify.annotations.NullMarked;
