/// The controller of the Endpoints of Services that select pods.
@NullMarked
package io.binnacle.controllers.endpoints;

import org.jspecify.annotations.NullMarked;
