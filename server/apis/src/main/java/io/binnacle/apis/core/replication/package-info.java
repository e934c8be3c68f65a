/// ReplicationControllers and PodTemplates.
@NullMarked
package io.binnacle.apis.core.replication;

import org.jspecify.annotations.NullMarked;
