/// What the controllers of Endpoints and EndpointSlices share.
@NullMarked
package io.binnacle.controllers.common.service;

import org.jspecify.annotations.NullMarked;
