/// etcd's gRPC services, a class for each.
@NullMarked
package io.binnacle.etcd.service;

import org.jspecify.annotations.NullMarked;
