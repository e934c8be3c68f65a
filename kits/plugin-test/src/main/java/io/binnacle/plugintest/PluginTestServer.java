package io.binnacle.plugintest;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.spi.Plugin;
import io.binnacle.test.ControlPlane;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// A control plane in the test's JVM that has loaded one plugin.
///
/// Nothing is faked: the server loads the plugin's compiled classes as a drop-in jar, parses its
/// configuration, and calls it with real informers, RBAC and admission. The plugin therefore has
/// its own class loader, and shares no static state with the test. The jar's manifest and service
/// file are generated, so the project's own are not tested. Objects are kept in memory, and no
/// controller, scheduler or node runs unless the configuration enables it.
///
/// ```java
/// try (var server =
///     PluginTestServer.start(MyPlugin.class, "enable-admission-plugins: [required-label]")) {
///   ApiResponse response =
///       server.admin().create("/api/v1/namespaces/default/configmaps", "metadata: {name: a}");
///   assertEquals(403, response.status());
/// }
/// ```
///
/// Thread-safe.
public final class PluginTestServer implements AutoCloseable {
  private static final Pattern LOG_LEVEL = Pattern.compile("\\blog-level\"?\\s*:");

  private final PluginDirectory directory;
  private final ControlPlane controlPlane;
  private boolean isClosed;

  private PluginTestServer(PluginDirectory directory, ControlPlane controlPlane) {
    this.directory = directory;
    this.controlPlane = controlPlane;
  }

  /// Starts a control plane with a plugin. Its warnings and errors go to standard error.
  ///
  /// @param plugin the plugin; everything in the directory or jar of this class is part of it
  /// @param configuration the text of the server's configuration file, which enables and configures
  ///   the plugin's extensions. `kubernetes-version` and `feature-gates` select the API
  /// @param libraries any class from each library jar that the plugin bundles
  /// @throws ControlPlaneException with the server's message if it cannot start, for example
  ///   because the configuration is invalid
  public static PluginTestServer start(
      Class<? extends Plugin> plugin, String configuration, Class<?>... libraries) {
    PluginDirectory directory = PluginDirectory.create(plugin, List.of(libraries), configuration);
    List<String> flags = new ArrayList<>(directory.flags());
    if (!LOG_LEVEL.matcher(configuration).find()) {
      // Missing permissions and misspelled resources are warnings.
      flags.add("--log-level=warn");
    }
    try {
      return new PluginTestServer(directory, ControlPlane.start(flags.toArray(String[]::new)));
    } catch (RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  /// Returns a client that acts as the cluster's administrator.
  public TestClient admin() {
    return new TestClient(controlPlane, Map.of());
  }

  /// Returns a client that impersonates a user. RBAC applies: bind a role to the user, or specify
  /// the group `system:masters`.
  public TestClient as(String user, String... groups) {
    return new TestClient(
        controlPlane,
        groups.length == 0
            ? Map.of("Impersonate-User", List.of(user))
            : Map.of("Impersonate-User", List.of(user), "Impersonate-Group", List.of(groups)));
  }

  /// Creates or updates objects as `kubectl apply --server-side` does, and waits until the
  /// controllers are idle.
  ///
  /// @param manifests documents of YAML or JSON
  /// @throws ControlPlaneException if the server rejects an object
  public void apply(String manifests) {
    controlPlane.awaitQuiescence();
    controlPlane.apply(manifests);
    controlPlane.awaitQuiescence();
  }

  /// Returns the control plane, to advance its clock, inject faults, or read an object's history.
  public ControlPlane controlPlane() {
    return controlPlane;
  }

  /// Stops the control plane and deletes its files. Further calls do nothing.
  ///
  /// @throws AssertionError if the plugin has thrown an unchecked exception. The server retries a
  ///   controller that throws, so the test might not notice otherwise.
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    try (directory;
        controlPlane) {
      List<String> failures =
          admin()
              .get("/metrics")
              .text()
              .lines()
              .filter(line -> line.startsWith("binnacle_plugin_failures_total{"))
              .filter(line -> line.contains("type=\"unexpected\""))
              .toList();
      if (!failures.isEmpty()) {
        throw new AssertionError(
            "the plugin threw an unexpected exception; its stack trace is on standard error:\n"
                + String.join("\n", failures));
      }
    }
  }
}
