/// The group `scheduling.k8s.io`: PriorityClasses.
@NullMarked
package io.binnacle.kernel.apis.scheduling;

import org.jspecify.annotations.NullMarked;
