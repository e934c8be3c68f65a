/// The controller of PodDisruptionBudgets.
@NullMarked
package io.binnacle.controllers.disruption;

import org.jspecify.annotations.NullMarked;
