/// The controller of the EndpointSlices of Services that select pods.
@NullMarked
package io.binnacle.controllers.endpointslice;

import org.jspecify.annotations.NullMarked;
