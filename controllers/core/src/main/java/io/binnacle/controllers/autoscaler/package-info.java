/// The controller of HorizontalPodAutoscalers.
@NullMarked
package io.binnacle.controllers.autoscaler;

import org.jspecify.annotations.NullMarked;
