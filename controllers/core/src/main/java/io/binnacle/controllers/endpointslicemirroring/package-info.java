/// The controller that copies Endpoints that users have created to EndpointSlices.
@NullMarked
package io.binnacle.controllers.endpointslicemirroring;

import org.jspecify.annotations.NullMarked;
