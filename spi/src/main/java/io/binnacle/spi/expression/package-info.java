/// Expressions of the Common Expression Language (CEL) for plugins.
@NullMarked
package io.binnacle.spi.expression;

import org.jspecify.annotations.NullMarked;
