/// The server's client for its own API, which controllers and other plugins use.
@NullMarked
package io.binnacle.controllermanager.client;

import org.jspecify.annotations.NullMarked;
