/// The group `autoscaling`: HorizontalPodAutoscalers in `v1` and `v2`.
@NullMarked
package io.binnacle.apis.autoscaling;

import org.jspecify.annotations.NullMarked;
