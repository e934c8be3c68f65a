/// etcd's protocol by gRPC, beside etcd itself.
@NullMarked
package io.binnacle.benchmarks.etcd;

import org.jspecify.annotations.NullMarked;
