/// The controller that enables the Metrics API for hollow nodes.
@NullMarked
package io.binnacle.controllers.hollowmetrics;

import org.jspecify.annotations.NullMarked;
