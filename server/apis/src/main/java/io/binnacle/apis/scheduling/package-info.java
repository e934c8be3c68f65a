/// The group `scheduling.k8s.io`: PriorityClasses.
@NullMarked
package io.binnacle.apis.scheduling;

import org.jspecify.annotations.NullMarked;
