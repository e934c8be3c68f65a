package io.binnacle.server.doctor;

/// Which defaults of its cluster a server follows.
///
/// @param runsControllers whether the default controllers run
/// @param simulates whether the controllers of a simulated cluster run
/// @param simulatesIngress whether those controllers include the one for Ingresses
/// @param authorizesNodes whether the Node authorizer is added to the configured ones
public record ClusterDefaults(
    boolean runsControllers, boolean simulates, boolean simulatesIngress, boolean authorizesNodes) {
  /// For a server without the Kubernetes API.
  public static final ClusterDefaults NONE = new ClusterDefaults(false, false, false, false);
}
