/// What the controllers of workloads share: owning, creating and deleting pods.
@NullMarked
package io.binnacle.controllers.common.workload;

import org.jspecify.annotations.NullMarked;
