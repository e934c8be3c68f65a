package io.binnacle.apimachinery.features;

/// What setting a feature gate does in Binnacle. `gate-support.txt` classifies all gates that are
/// not in [FeatureGate].
public enum GateSupport {
  /// The gate works in both states.
  IMPLEMENTED,
  /// The API, the controllers and the scheduler behave the same in both states.
  IRRELEVANT,
  /// Binnacle always behaves as with the default, and rejects the other state.
  FIXED
}
