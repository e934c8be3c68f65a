package io.binnacle.plugintest;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.ControlPlaneProvider;
import io.binnacle.spi.Plugin;
import io.binnacle.test.ControlPlane;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/// A control plane in the test's JVM that has loaded one plugin.
///
/// Nothing is faked: the server loads the plugin's compiled classes as a drop-in jar, parses its
/// configuration, and calls it with real informers, RBAC and admission. The plugin therefore has
/// its own class loader, and shares no static state with the test. Objects are kept in memory. The
/// plugin's default controllers run, but no built-in controller, scheduler or node unless the
/// configuration enables it.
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

  private volatile Running running;
  private boolean isClosed;

  private record Running(
      PluginBuild plugin,
      String configuration,
      PluginDirectory directory,
      ControlPlane controlPlane) {}

  private PluginTestServer(PluginBuild plugin, String configuration) {
    running = run(plugin, configuration, ControlPlane::start);
  }

  /// Starts a control plane with a plugin's compiled classes. Its warnings and errors go to
  /// standard error.
  ///
  /// The rest of the test's class path becomes the plugin's libraries, and the kit generates the
  /// manifest and the service file. The plugin gets the name that the configuration uses below
  /// `plugins`, or else `under-test`. To test your packaging too, use [#start(Path, String)].
  ///
  /// @param plugin the plugin; everything in the directory or jar of this class is part of it
  /// @param configuration the text of the server's configuration file, which enables and configures
  ///   the plugin's extensions. `kubernetes-version` and `feature-gates` select the API
  /// @throws ControlPlaneException with the server's message if the configuration is invalid, the
  ///   plugin's objects cannot be installed, or one of its controllers cannot start
  public static PluginTestServer start(Class<? extends Plugin> plugin, String configuration) {
    return new PluginTestServer(CompiledPlugin.first(plugin, configuration), configuration);
  }

  /// Does what [#start(Class, String)] does with a packaged plugin, such as your last release.
  ///
  /// @param plugin a jar, or a directory of jars
  public static PluginTestServer start(Path plugin, String configuration) {
    return new PluginTestServer(PackagedPlugin.of(plugin), configuration);
  }

  /// Restarts the server on the same data with a plugin's compiled classes, as the next major
  /// version of the plugin that runs now. Returns when the server has upgraded the plugin's
  /// objects. Clients keep working, but [#controlPlane] returns a new one.
  ///
  /// ```java
  /// try (var server = PluginTestServer.start(Path.of("releases/my-plugin-1.0.jar"), "")) {
  ///   server.apply("{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}}");
  ///   server.upgradeTo(MyPlugin.class);
  ///   server.admin().get("/apis/example.com/v2/namespaces/default/widgets/a").requireSuccess();
  /// }
  /// ```
  ///
  /// @throws ControlPlaneException as [#start(Class, String)] does; the earlier version then keeps
  ///   running
  /// @throws AssertionError as [#close] does, for the earlier version
  public synchronized void upgradeTo(Class<? extends Plugin> plugin) {
    upgradeTo(plugin, running.configuration());
  }

  /// Does the same with another configuration.
  public synchronized void upgradeTo(Class<? extends Plugin> plugin, String configuration) {
    replace(CompiledPlugin.after(running.plugin(), plugin), configuration);
  }

  /// Does the same with a packaged plugin, whose own version must be higher.
  ///
  /// @param plugin a jar, or a directory of jars
  public synchronized void upgradeTo(Path plugin, String configuration) {
    replace(PackagedPlugin.of(plugin), configuration);
  }

  private void replace(PluginBuild plugin, String configuration) {
    Running earlier = running;
    earlier.controlPlane().awaitQuiescence();
    running = run(plugin, configuration, earlier.controlPlane()::forkWithFlags);
    stop(earlier);
  }

  private static Running run(
      PluginBuild plugin, String configuration, Function<String[], ControlPlane> starter) {
    PluginDirectory directory = PluginDirectory.create(plugin, configuration);
    List<String> flags = new ArrayList<>(directory.flags());
    flags.add(ControlPlaneProvider.PLUGIN_CONTROLLERS);
    if (!LOG_LEVEL.matcher(configuration).find()) {
      // Missing permissions and misspelled resources are warnings.
      flags.add("--log-level=warn");
    }
    try {
      ControlPlane controlPlane = starter.apply(flags.toArray(String[]::new));
      try {
        requireWorkingPlugin(controlPlane);
      } catch (RuntimeException | AssertionError e) {
        controlPlane.close();
        throw e;
      }
      return new Running(plugin, configuration, directory, controlPlane);
    } catch (RuntimeException | AssertionError e) {
      directory.close();
      throw e;
    }
  }

  /// A server keeps running and retries in these cases, so the test would only see missing objects.
  private static void requireWorkingPlugin(ControlPlane controlPlane) {
    List<String> problems =
        new TestClient(() -> controlPlane, Map.of())
            .get("/binnacle/doctor").object().objects("findings").stream()
                .filter(finding -> finding.hasTextAt("plugins", "check"))
                .map(finding -> finding.text("message").orElseThrow())
                .toList();
    if (!problems.isEmpty()) {
      throw new ControlPlaneException(String.join("\n", problems));
    }
  }

  /// Returns a client that acts as the cluster's administrator.
  public TestClient admin() {
    return new TestClient(this::controlPlane, Map.of());
  }

  /// Returns a client that impersonates a user. RBAC applies: bind a role to the user, or specify
  /// the group `system:masters`.
  public TestClient as(String user, String... groups) {
    return new TestClient(
        this::controlPlane,
        groups.length == 0
            ? Map.of("Impersonate-User", List.of(user))
            : Map.of("Impersonate-User", List.of(user), "Impersonate-Group", List.of(groups)));
  }

  /// Returns a client that sends a bearer token, for an authenticator of the plugin or for a
  /// ServiceAccount.
  public TestClient withToken(String token) {
    return new TestClient(this::controlPlane, Map.of("Authorization", List.of("Bearer " + token)));
  }

  /// Creates or updates objects as `kubectl apply --server-side` does, and waits until the
  /// controllers are idle.
  ///
  /// @param manifests documents of YAML or JSON
  /// @throws ControlPlaneException if the server rejects an object
  public void apply(String manifests) {
    ControlPlane controlPlane = controlPlane();
    controlPlane.awaitQuiescence();
    controlPlane.apply(manifests);
    controlPlane.awaitQuiescence();
  }

  /// Returns the control plane, to advance its clock, inject faults, or read an object's history.
  public ControlPlane controlPlane() {
    return running.controlPlane();
  }

  /// Stops the control plane and deletes its files. Further calls do nothing.
  ///
  /// @throws AssertionError if the plugin has thrown an unchecked exception. The server retries a
  ///   controller that throws, so the test might not notice otherwise.
  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      stop(running);
    }
  }

  private static void stop(Running server) {
    try (PluginDirectory _ = server.directory();
        ControlPlane controlPlane = server.controlPlane()) {
      List<String> failures =
          new TestClient(() -> controlPlane, Map.of())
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
