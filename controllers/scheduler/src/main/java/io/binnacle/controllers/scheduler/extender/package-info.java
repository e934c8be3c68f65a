/// HTTP extenders, with the protocol of kube-scheduler's `extender/v1`.
@NullMarked
package io.binnacle.controllers.scheduler.extender;

import org.jspecify.annotations.NullMarked;
