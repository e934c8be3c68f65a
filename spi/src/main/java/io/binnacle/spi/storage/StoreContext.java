package io.binnacle.spi.storage;

import io.binnacle.spi.ExtensionContext;
import io.binnacle.spi.PeerNetwork;
import java.util.Optional;

/// What a store gets. It has no API objects, because commands such as `restore` and `migrate` open
/// a store without a server. Thread-safe.
public interface StoreContext extends ExtensionContext {

  /// The network of this server's peers; empty when the server runs alone. A replicated store then
  /// has only one member, and opens no socket.
  Optional<PeerNetwork> peers();
}
