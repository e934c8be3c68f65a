/// The contract tests for storage engines: extend [EngineContract].
@NullMarked
package io.binnacle.tck.engine;

import org.jspecify.annotations.NullMarked;
