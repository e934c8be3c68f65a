/// The cache of tokens that several authenticators use.
@NullMarked
package io.binnacle.auth;

import org.jspecify.annotations.NullMarked;
