/// Ranges, transactions, leases and alarms with etcd's semantics.
@NullMarked
package io.binnacle.etcd.kv;

import org.jspecify.annotations.NullMarked;
