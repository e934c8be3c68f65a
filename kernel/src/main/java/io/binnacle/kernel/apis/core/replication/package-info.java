/// ReplicationControllers and PodTemplates.
@NullMarked
package io.binnacle.kernel.apis.core.replication;

import org.jspecify.annotations.NullMarked;
