/// Creates the generic operations ([ResourceEngine]) and finds the one for a request
/// ([ResourceDispatcher]).
@NullMarked
package io.binnacle.kernel.engine;

import org.jspecify.annotations.NullMarked;
