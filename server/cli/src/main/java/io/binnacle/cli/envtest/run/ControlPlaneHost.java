package io.binnacle.cli.envtest.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Does the work of the scripts `etcd` and `kube-apiserver`.
public interface ControlPlaneHost {
  /// Starts to serve the scripts, and continues until the process ends.
  ///
  /// @param queue the named pipe to which the scripts write their requests
  /// @param warnings receives each distinct warning once, since envtest discards the output of the
  ///   scripts
  void start(Path queue, Consumer<String> warnings) throws IOException;

  /// Whether the script `kube-apiserver` was called.
  boolean hasRunApiServer();
}
