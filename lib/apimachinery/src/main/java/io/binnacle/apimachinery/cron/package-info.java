/// The schedules of CronJobs, with the syntax and the error messages of `robfig/cron`.
@NullMarked
package io.binnacle.apimachinery.cron;

import org.jspecify.annotations.NullMarked;
