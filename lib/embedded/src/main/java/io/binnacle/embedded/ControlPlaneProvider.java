package io.binnacle.embedded;

import java.util.List;

/// Starts control planes within this JVM. Thread-safe.
public interface ControlPlaneProvider {
  /// An argument of [#start] besides the server's flags. It also runs the default controllers of
  /// the plugins in `--plugins-dir`, unless `--controllers` excludes them.
  String PLUGIN_CONTROLLERS = "--plugin-controllers";

  /// Starts a control plane and returns when it is ready. It has no port until
  /// [EmbeddedControlPlane#listen] is called, and leaves nothing on the disk.
  ///
  /// @param arguments flags of `binnacle dev`, for example
  ///   `--controllers=garbage-collector-controller` or `--kubernetes-version=1.37`
  /// @throws ControlPlaneException when a flag is wrong or the control plane cannot start
  EmbeddedControlPlane start(List<String> arguments);

  /// Reads a file, or the YAML and JSON files directly in a directory, for
  /// [EmbeddedControlPlane#apply]. Renders a kustomization with `kubectl`.
  ///
  /// @return empty for a directory without such files
  /// @throws ControlPlaneException if the path cannot be read
  default List<Manifest> readManifests(String path) {
    throw new UnsupportedOperationException("readManifests");
  }
}
