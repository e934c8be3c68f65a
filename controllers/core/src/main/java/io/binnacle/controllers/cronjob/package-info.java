/// The controller of CronJobs.
@NullMarked
package io.binnacle.controllers.cronjob;

import org.jspecify.annotations.NullMarked;
