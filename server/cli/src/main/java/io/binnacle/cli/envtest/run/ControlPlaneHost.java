package io.binnacle.cli.envtest.run;

import java.io.IOException;
import java.nio.file.Path;

/// Does the work of the scripts `etcd` and `kube-apiserver`.
public interface ControlPlaneHost {
  /// Starts to serve the scripts, and continues until the process ends.
  ///
  /// @param queue the named pipe to which the scripts write their requests
  void start(Path queue) throws IOException;
}
