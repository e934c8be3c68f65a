/// Joining servers: bootstrap tokens for them, and the request by which a server joins the cluster.
@NullMarked
package io.binnacle.cluster.join;

import org.jspecify.annotations.NullMarked;
