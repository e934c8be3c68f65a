/// Joining nodes: bootstrap tokens for them, and the request by which a node joins the cluster.
@NullMarked
package io.binnacle.cluster.join;

import org.jspecify.annotations.NullMarked;
