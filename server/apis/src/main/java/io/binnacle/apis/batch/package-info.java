/// The group `batch`: Jobs and CronJobs.
@NullMarked
package io.binnacle.apis.batch;

import org.jspecify.annotations.NullMarked;
