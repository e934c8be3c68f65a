/// Connects the kernel with the module for etcd's protocol, which do not know each other.
@NullMarked
package io.binnacle.distribution.etcd;

import org.jspecify.annotations.NullMarked;
