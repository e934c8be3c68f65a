/// Connects the kernel with the module for etcd's protocol, which do not know each other.
@NullMarked
package io.binnacle.cli.etcd;

import org.jspecify.annotations.NullMarked;
