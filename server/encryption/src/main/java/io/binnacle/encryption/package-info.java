/// Encrypts the values of objects in the store, in the form and with the configuration of
/// kube-apiserver. [EncryptedStore] is the store in which everything else sees plain values.
@NullMarked
package io.binnacle.encryption;

import org.jspecify.annotations.NullMarked;
