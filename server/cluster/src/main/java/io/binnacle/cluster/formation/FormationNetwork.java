package io.binnacle.cluster.formation;

import io.binnacle.cluster.join.FormationRequest;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.json.Json;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Sends requests to the [FormationEndpoint]s of other servers.
public interface FormationNetwork {
  /// Sends a request to all servers at once, and waits for a few seconds at most.
  ///
  /// @return for each server, in their order, its response if it has proved that it has the secret,
  ///   or else a [ServerState.Unknown]
  Map<ListedServer, ObjectValue> ask(List<ListedServer> servers, ObjectValue request)
      throws InterruptedException;

  /// Requests the servers' states, and lets them know where to call back.
  default Map<ListedServer, ServerState> states(List<ListedServer> servers, Callers.Caller self)
      throws InterruptedException {
    ObjectValue request = Json.tree(self).with("type", Value.of(FormationRequest.STATE.name()));
    Map<ListedServer, ServerState> states = new LinkedHashMap<>();
    ask(servers, request)
        .forEach((server, response) -> states.put(server, ServerState.of(response)));
    return states;
  }
}
