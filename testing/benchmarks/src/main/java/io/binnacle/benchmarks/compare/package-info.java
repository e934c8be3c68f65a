/// Compares a store with etcd: both do the same operations in turns on the same machine.
@NullMarked
package io.binnacle.benchmarks.compare;

import org.jspecify.annotations.NullMarked;
