package io.binnacle.server.pki;

import io.binnacle.files.PathParser;
import io.binnacle.files.PemFile;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.SpiException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Rejects a front proxy configuration that lets every user or kubelet act as anyone.
public final class FrontProxyCheck {
  private FrontProxyCheck() {}

  public static void run(ServerOptions options) throws SpiException {
    for (ExtensionChoice choice : options.authenticators()) {
      Optional<String> file = choice.section().text("client-ca-file");
      if (choice.name().equals("request-header") && file.isPresent() && !hasAllowedNames(choice)) {
        List<PublicKey> clientCas = new ArrayList<>(keys(options.pkiDirectory().resolve("ca.crt")));
        if (options.certificates().clientAuthorities().isPresent()) {
          clientCas.addAll(keys(options.certificates().clientAuthorities().get()));
        }
        if (!Collections.disjoint(clientCas, keys(PathParser.parse(file.get())))) {
          throw SpiException.misconfigured(
              file.get()
                  + ": has a CA of the cluster's clients, so each of them could act as any user; use"
                  + " a separate front proxy CA, or set --requestheader-allowed-names");
        }
      }
    }
  }

  private static boolean hasAllowedNames(ExtensionChoice choice) {
    return !choice.section().items("allowed-names").isEmpty();
  }

  /// Returns none for a missing file, which its reader reports, or a pipe, which has one reader.
  private static List<PublicKey> keys(Path file) throws SpiException {
    return Files.isRegularFile(file)
        ? PemFile.read(file).certificates().stream().map(X509Certificate::getPublicKey).toList()
        : List.of();
  }
}
