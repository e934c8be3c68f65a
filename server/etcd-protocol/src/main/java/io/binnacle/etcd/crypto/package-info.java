/// Hashes of passwords.
@NullMarked
package io.binnacle.etcd.crypto;

import org.jspecify.annotations.NullMarked;
