package io.binnacle.cluster.join;

/// What a server asks at the [FormationEndpoint]. The names are sent in the field `type`.
public enum FormationRequest {
  /// Whether the other server has data, and of which cluster.
  STATE,
  /// What it takes to become a member.
  JOIN,
  /// The shared keys, for a member that has lost one.
  KEYS
}
