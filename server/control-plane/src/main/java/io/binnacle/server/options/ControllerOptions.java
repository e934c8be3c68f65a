package io.binnacle.server.options;

import io.binnacle.kernel.plugin.ExtensionChoice;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Which controllers a server runs.
///
/// @param forDump replaces `enabled` in a cluster that reproduces another one; empty if the same
///   controllers run there
/// @param impliedFlags the flags that would select what is in `enabled` only by default
/// @param realNodesSource the flag, variable or key that prepares the cluster for real nodes; empty
///   if none does
public record ControllerOptions(
    List<ExtensionChoice> enabled,
    Optional<List<ExtensionChoice>> forDump,
    List<String> impliedFlags,
    Optional<String> realNodesSource) {
  /// The controller with which the hollow nodes' plugin serves `metrics.k8s.io`.
  public static final String HOLLOW_METRICS = "hollow-metrics-controller";

  public static final String HOLLOW_NODES = "hollow-nodes";

  public static final String SCHEDULER = "scheduler";

  /// The controller that creates the ServiceAccount `default` in each namespace.
  public static final String SERVICE_ACCOUNTS = "serviceaccount-controller";

  /// The controllers that also run if their resource is disabled. Stored objects of such a resource
  /// stay in force and can be deleted with their namespace, so their status and their finalizers
  /// need these. The others here work on many resources. This is a list, and not a method of
  /// `ControllerFactory`, so that the SPI need not keep a rule for a few built-in controllers.
  public static final Set<String> NEVER_SKIPPED =
      Set.of(
          "resourcequota-controller",
          "disruption-controller",
          "persistentvolumeclaim-protection-controller",
          "garbage-collector-controller",
          "addon-controller",
          "kubeadm-controller");

  /// The controllers that write the Kubernetes version into objects which nodes follow. They pause
  /// while servers differ in their version: otherwise, each change of the leader could roll out
  /// kube-proxy again, and kube-proxy could be newer than a server.
  public static final Set<String> PAUSED_BETWEEN_VERSIONS =
      Set.of("addon-controller", "kubeadm-controller");

  public ControllerOptions {
    enabled = List.copyOf(enabled);
    forDump = forDump.map(List::copyOf);
    impliedFlags = List.copyOf(impliedFlags);
  }

  /// Options with exactly these controllers.
  public ControllerOptions(List<ExtensionChoice> enabled) {
    this(enabled, Optional.empty(), List.of(), Optional.empty());
  }

  /// Returns the names of the add-ons that these controllers install.
  public List<String> addons() {
    return enabled.stream()
        .filter(choice -> choice.name().equals("addon-controller"))
        .flatMap(choice -> choice.section().texts("addons").stream())
        .toList();
  }

  public boolean isEmpty() {
    return enabled.isEmpty();
  }

  public boolean includes(String name) {
    return enabled.stream().anyMatch(choice -> choice.name().equals(name));
  }

  public static ControllerOptions none() {
    return new ControllerOptions(List.of());
  }
}
