/// Filter and score plugins for the scheduler, modeled on the Kubernetes scheduling framework.
@NullMarked
package io.binnacle.spi.scheduler;

import org.jspecify.annotations.NullMarked;
