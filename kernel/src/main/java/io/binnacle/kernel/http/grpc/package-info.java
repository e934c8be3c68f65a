/// A client for gRPC services at Unix sockets, such as key services. It has what those need: unary
/// calls without TLS, one connection for each.
@NullMarked
package io.binnacle.kernel.http.grpc;

import org.jspecify.annotations.NullMarked;
