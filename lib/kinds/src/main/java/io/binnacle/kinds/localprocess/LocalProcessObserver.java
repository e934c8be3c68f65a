package io.binnacle.kinds.localprocess;

/// Implemented by a controller that reports local processes as the containers of its pods.
public interface LocalProcessObserver {
  /// Called once, before the controller starts.
  void observe(LocalProcesses processes);
}
