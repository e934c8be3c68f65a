/// The group `autoscaling`: HorizontalPodAutoscalers in `v1` and `v2`.
@NullMarked
package io.binnacle.kernel.apis.autoscaling;

import org.jspecify.annotations.NullMarked;
