package io.binnacle.spi.storage;

import java.util.List;

/// What [Maintenance.Recovery#salvageLastGoodState] found in the files of a store.
///
/// @param state the state that was written
/// @param losses sentences that name the damaged files and the writes that the state lacks; empty
///   if it lacks none. They may quote keys, which can contain any character
/// @since 1.5
public record LastGoodState(Salvage state, List<String> losses) {
  public LastGoodState {
    losses = List.copyOf(losses);
  }
}
