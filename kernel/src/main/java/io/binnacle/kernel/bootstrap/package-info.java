/// Creates the objects that must exist in every cluster.
@NullMarked
package io.binnacle.kernel.bootstrap;

import org.jspecify.annotations.NullMarked;
