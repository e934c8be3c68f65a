package io.binnacle.cluster.rotation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The response of `/binnacle/rotation`. Without a rotation, it has only the phase `none`.
///
/// @param oldAuthority the hash of the old CA
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RotationStatus(
    String phase,
    String since,
    String oldAuthority,
    String newAuthority,
    @JsonProperty("nodes") List<Server> servers) {
  static final RotationStatus NONE = new RotationStatus("none", "", "", "", List.of());

  /// @param pending whether it is reachable and has yet to report
  /// @param reason why it is not ready
  public record Server(
      String name,
      boolean ready,
      boolean pending,
      Map<String, Instant> oldClients,
      Optional<String> reason) {}
}
