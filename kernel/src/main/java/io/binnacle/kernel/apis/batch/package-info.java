/// The group `batch`: Jobs and CronJobs.
@NullMarked
package io.binnacle.kernel.apis.batch;

import org.jspecify.annotations.NullMarked;
