package io.binnacle.test;

import io.binnacle.embedded.ControlPlaneException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Points fabric8's default configuration at a [ForbiddenApiServer] while at least one test needs
/// it.
///
/// That configuration comes from system properties, which all threads share. So it cannot point at
/// the control plane of a test: a parallel test would reach it too. Thread-safe.
final class DefaultClientGuard {
  private static int users;
  private static @Nullable DefaultClientGuard active;

  private final ForbiddenApiServer server;
  private final KubeconfigFile kubeconfig;
  private final Map<String, @Nullable String> originalProperties = new HashMap<>();

  private DefaultClientGuard() {
    server = new ForbiddenApiServer();
    try {
      kubeconfig = KubeconfigFile.write(server.kubeconfig());
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
    // fabric8 prefers a property to its environment variable, and uses the in-cluster
    // configuration only if it reads no kubeconfig.
    override("kubeconfig", kubeconfig.path().toString());
    override("kubernetes.auth.tryKubeConfig", "true");
    override("kubernetes.disable.autoConfig", "false");
    // This property also overrides a kubeconfig that a test passes explicitly, so it is set only to
    // hide the environment variable.
    boolean hasVariable = !System.getenv().getOrDefault("KUBERNETES_MASTER", "").isEmpty();
    override("kubernetes.master", hasVariable ? server.url() : null);
  }

  /// Enables the guard until the matching call of [#release].
  static synchronized void acquire() {
    if (active == null) {
      active = new DefaultClientGuard();
    }
    users++;
  }

  static synchronized void release() {
    DefaultClientGuard guard = active;
    if (guard != null && --users == 0) {
      active = null;
      guard.originalProperties.forEach(DefaultClientGuard::setProperty);
      guard.server.close();
      try {
        guard.kubeconfig.close();
      } catch (IOException e) {
        throw new ControlPlaneException("cannot delete " + guard.kubeconfig.path() + ": " + e, e);
      }
    }
  }

  private void override(String name, @Nullable String value) {
    originalProperties.put(name, System.getProperty(name));
    setProperty(name, value);
  }

  private static void setProperty(String name, @Nullable String value) {
    if (value == null) {
      System.clearProperty(name);
    } else {
      System.setProperty(name, value);
    }
  }
}
