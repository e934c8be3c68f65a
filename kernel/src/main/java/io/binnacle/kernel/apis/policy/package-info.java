/// The group `policy`: PodDisruptionBudgets.
@NullMarked
package io.binnacle.kernel.apis.policy;

import org.jspecify.annotations.NullMarked;
