/// The clients' keys in the store: where they are, and how they are read and changed.
@NullMarked
package io.binnacle.etcd.keyspace;

import org.jspecify.annotations.NullMarked;
