/// The controllers of ReplicaSets and ReplicationControllers.
@NullMarked
package io.binnacle.controllers.replicaset;

import org.jspecify.annotations.NullMarked;
