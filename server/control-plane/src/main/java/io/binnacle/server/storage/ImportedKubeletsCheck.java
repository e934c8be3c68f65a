package io.binnacle.server.storage;

import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.KubeletOptions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;

/// Keeps a cluster that a release up to 0.6.0 has imported from starting with logs and exec broken.
/// Those releases did not verify its kubelets, which usually sign their own certificates.
final class ImportedKubeletsCheck {
  /// Only the imports of those releases wrote it.
  private static final Bytes MARKER = Bytes.utf8("/binnacle/no-simulation-by-default");

  private ImportedKubeletsCheck() {}

  /// Waits for a quorum.
  ///
  /// @throws StartException naming the flags with which the administrator decides
  static void run(Store store, KubeletOptions kubelets, ControllerOptions controllers)
      throws SpiException, InterruptedException {
    if (kubelets.isInsecure()
        || kubelets.authority().isPresent()
        || controllers.realNodesSource().isPresent()) {
      return;
    }
    if (StoreRetries.whileUnavailable(
        () -> store.read(MARKER, ReadOptions.latest()).entry().isPresent())) {
      throw new StartException(
          ErrorKind.CALLER,
          "an earlier release imported this cluster and did not verify its kubelets, so logs and"
              + " exec could now fail; set --kubelet-certificate-authority to the CA of their"
              + " serving certificates, or --kubelet-insecure-tls if they sign their own, or use"
              + " --real-nodes with serverTLSBootstrap: true on the kubelets");
    }
  }
}
