/// The controller that keeps simulated volumes and addresses away from real workloads.
@NullMarked
package io.binnacle.controllers.simulation;

import org.jspecify.annotations.NullMarked;
