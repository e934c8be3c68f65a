/// Authenticates users whom a front proxy names in request headers.
@NullMarked
package io.binnacle.auth.requestheader;

import org.jspecify.annotations.NullMarked;
