/// Connects a server that has the cluster secret with the other servers.
@NullMarked
package io.binnacle.server.formation;

import org.jspecify.annotations.NullMarked;
