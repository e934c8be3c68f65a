/// The group `policy`: PodDisruptionBudgets.
@NullMarked
package io.binnacle.apis.policy;

import org.jspecify.annotations.NullMarked;
