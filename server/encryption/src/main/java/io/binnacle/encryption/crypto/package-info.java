/// Secretbox, the cipher of NaCl that the JDK does not have.
@NullMarked
package io.binnacle.encryption.crypto;

import org.jspecify.annotations.NullMarked;
