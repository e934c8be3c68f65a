/// The generic operations with the built-in kinds.
@NullMarked
package io.binnacle.apis.engine;

import org.jspecify.annotations.NullMarked;
