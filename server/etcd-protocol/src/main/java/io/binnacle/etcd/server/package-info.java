/// Starts and stops the endpoints for clients of etcd and of Consul.
@NullMarked
package io.binnacle.etcd.server;

import org.jspecify.annotations.NullMarked;
