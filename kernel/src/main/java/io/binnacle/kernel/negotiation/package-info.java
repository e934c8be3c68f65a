/// Chooses the media type of a request body and of a response.
@NullMarked
package io.binnacle.kernel.negotiation;

import org.jspecify.annotations.NullMarked;
