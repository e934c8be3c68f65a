/// The server's client for its own API, which controllers and other plugins use.
@NullMarked
package io.binnacle.kernel.client;

import org.jspecify.annotations.NullMarked;
