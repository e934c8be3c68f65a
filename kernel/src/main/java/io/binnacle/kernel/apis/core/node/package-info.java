/// Nodes.
@NullMarked
package io.binnacle.kernel.apis.core.node;

import org.jspecify.annotations.NullMarked;
