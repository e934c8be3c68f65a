/// Bootstrap tokens and the Secrets that store them. Pure.
@NullMarked
package io.binnacle.kinds.token;

import org.jspecify.annotations.NullMarked;
