package io.binnacle.cli.command.cluster;

import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.CaHash;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The ConfigMap `kube-public/cluster-info`, from which `kubeadm join` learns the cluster's CAs.
record ClusterInfo(ObjectValue configMap) {
  static final String PATH = "/api/v1/namespaces/kube-public/configmaps/cluster-info";

  private static final String SCHEME = "https://";

  /// Whether kubeadm can verify the ConfigMap with a token.
  boolean isSignedWith(String tokenId) {
    return configMap.text("data", "jws-kubeconfig-" + tokenId).isPresent();
  }

  /// Returns the `kubeadm join` command line. During a CA rotation it has a hash for each CA.
  ///
  /// A node trusts all published CAs once one of them matches a hash, so each must be known.
  ///
  /// @param trusted the hashes of the CAs that the user trusts
  /// @throws SpiException if the ConfigMap lacks the endpoint or has another CA
  String joinCommand(String token, List<String> trusted) throws SpiException {
    KubeconfigEntry cluster = cluster().orElseThrow(ClusterInfo::incomplete);
    String server = cluster.text("server").orElse("");
    List<String> published = CaHash.ofAll(cluster.inlineData("certificate-authority").orElse(""));
    if (!server.startsWith(SCHEME) || published.isEmpty()) {
      throw incomplete();
    }
    List<String> unknown = published.stream().filter(hash -> !trusted.contains(hash)).toList();
    if (!unknown.isEmpty()) {
      throw SpiException.misconfigured(
          "joining nodes would trust a CA in the ConfigMap kube-public/cluster-info that is not in"
              + " your kubeconfig: "
              + String.join(", ", unknown)
              + "; use a current admin.kubeconfig, or check who changed the ConfigMap. If the CA"
              + " is yours, pass its hash to "
              + NodeTokenCommand.TRUST_CA_HASH.name());
    }
    return "kubeadm join "
        + server.substring(SCHEME.length())
        + " --token "
        + token
        + published.stream()
            .map(hash -> " --discovery-token-ca-cert-hash " + hash)
            .collect(Collectors.joining());
  }

  private Optional<KubeconfigEntry> cluster() {
    try {
      String text = configMap.text("data", "kubeconfig").orElse("");
      return KubeconfigFiles.parse(Path.of("cluster-info"), text).clusters().values().stream()
          .findFirst();
    } catch (SpiException notAKubeconfig) {
      return Optional.empty();
    }
  }

  private static SpiException incomplete() {
    return SpiException.misconfigured(
        "the ConfigMap kube-public/cluster-info has no kubeconfig with a server and a CA; check"
            + " that the server runs with --real-nodes");
  }
}
