/// Authenticates joining nodes by bootstrap tokens.
@NullMarked
package io.binnacle.auth.bootstrap;

import org.jspecify.annotations.NullMarked;
