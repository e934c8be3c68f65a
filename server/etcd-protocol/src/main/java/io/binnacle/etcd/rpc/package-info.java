/// Serves gRPC calls by blocking code.
@NullMarked
package io.binnacle.etcd.rpc;

import org.jspecify.annotations.NullMarked;
