package io.binnacle.cluster.formation;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.json.Json;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// The response of a server to [FormationRequest#STATE]. Other releases read its JSON.
public sealed interface ServerState {
  /// The `state` of a [WithData].
  String MEMBER = "member";

  /// No authentic response has arrived.
  ///
  /// @param lacksSecret whether a server may run there, but the two have no secret in common
  record Unknown(String error, boolean lacksSecret) implements ServerState {}

  /// A server that has no store yet.
  ///
  /// @param state whether it could be one of the founders of a cluster, or why not
  /// @param process changes with each start
  /// @param id the member ID that it offers as a founder
  /// @param settings what founders must agree on
  record WithoutData(
      String name,
      String state,
      String process,
      String id,
      String peerAddress,
      String settings,
      String waitsFor)
      implements ServerState {}

  /// A server that has a store.
  ///
  /// @param servers the items of its `--servers`
  /// @param timeMillis by its clock
  /// @param cluster empty until the first start of its store
  record WithData(
      String name, List<String> servers, long timeMillis, Optional<ClusterState> cluster)
      implements ServerState {}

  static ServerState of(ObjectValue response) {
    try {
      if (response.has("error")) {
        return Json.read(response, Unknown.class);
      }
      return response.hasTextAt(MEMBER, "state")
          ? Json.read(response, WithData.class)
          : Json.read(response, WithoutData.class);
    } catch (MalformedException e) {
      return new Unknown("its response is invalid: " + e.getMessage(), /* lacksSecret= */ false);
    }
  }

  static ObjectValue encode(ServerState state) {
    ObjectValue json = Json.tree(state);
    return state instanceof WithData ? json.with("state", Value.of(MEMBER)) : json;
  }

  /// Returns the cluster whose data a server has, if that is known.
  static Optional<ClusterState> clusterOf(ServerState state) {
    return state instanceof WithData server ? server.cluster() : Optional.empty();
  }
}
