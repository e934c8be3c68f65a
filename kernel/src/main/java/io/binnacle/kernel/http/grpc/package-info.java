/// A client for gRPC services: key services and collectors of traces. It has what those need: unary
/// calls without TLS, one connection for each.
@NullMarked
package io.binnacle.kernel.http.grpc;

import org.jspecify.annotations.NullMarked;
