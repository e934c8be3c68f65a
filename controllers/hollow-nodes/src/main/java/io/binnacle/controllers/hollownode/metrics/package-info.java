/// The controller that enables the Metrics API for hollow nodes.
@NullMarked
package io.binnacle.controllers.hollownode.metrics;

import org.jspecify.annotations.NullMarked;
