/// A blocking client for etcd's gRPC API, made of jetcd's messages and a gRPC channel for each
/// member. jetcd's own client is not used: it does not report whether a failed write was sent.
@NullMarked
package io.binnacle.backend.etcd.client;

import org.jspecify.annotations.NullMarked;
