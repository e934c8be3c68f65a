/// Nodes.
@NullMarked
package io.binnacle.apis.core.node;

import org.jspecify.annotations.NullMarked;
