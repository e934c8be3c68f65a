/// CEL expressions for plugins.
@NullMarked
package io.binnacle.kernel.expression;

import org.jspecify.annotations.NullMarked;
