/// The controller that gives each node a range of addresses for its pods.
@NullMarked
package io.binnacle.controllers.nodeipam;

import org.jspecify.annotations.NullMarked;
