/// Serves etcd's JSON gateway over HTTP/1.1 and HTTP/2, by calling the handlers of the gRPC
/// methods.
@NullMarked
package io.binnacle.etcd.rpc.gateway;

import org.jspecify.annotations.NullMarked;
