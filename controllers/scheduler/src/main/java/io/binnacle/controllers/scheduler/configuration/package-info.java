/// The profiles of the scheduler, by default and by a `KubeSchedulerConfiguration`.
@NullMarked
package io.binnacle.controllers.scheduler.configuration;

import org.jspecify.annotations.NullMarked;
