/// The list of the built-in authorizers, and the two that need no package of their own.
@NullMarked
package io.binnacle.authz;

import org.jspecify.annotations.NullMarked;
