/// Converts between the JSON of etcd's gateway and the protobuf messages of its gRPC API.
@NullMarked
package io.binnacle.etcd.json;

import org.jspecify.annotations.NullMarked;
