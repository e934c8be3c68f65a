/// Wires the server together: [io.binnacle.server.BinnacleServer] creates and starts all parts in
/// their order and stops them in reverse. Also the health checks, the background tasks, and the
/// store of a data directory without a server.
@NullMarked
package io.binnacle.server;

import org.jspecify.annotations.NullMarked;
