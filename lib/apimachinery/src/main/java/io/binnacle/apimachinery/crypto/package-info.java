/// Validation of the certificates, keys and signing requests in objects that clients store; hashes.
@NullMarked
package io.binnacle.apimachinery.crypto;

import org.jspecify.annotations.NullMarked;
