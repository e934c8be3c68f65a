/// Reads private keys and certificates from PEM files.
@NullMarked
package io.binnacle.controllers.meta.crypto;

import org.jspecify.annotations.NullMarked;
