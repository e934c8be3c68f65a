/// The read-only part of Consul's key-value API, with blocking queries.
@NullMarked
package io.binnacle.etcd.consul;

import org.jspecify.annotations.NullMarked;
