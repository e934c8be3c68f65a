/// The controller that finds out which nodes have failed, and taints them.
@NullMarked
package io.binnacle.controllers.nodelifecycle;

import org.jspecify.annotations.NullMarked;
