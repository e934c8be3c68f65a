package io.binnacle.cli.command.cluster;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.schema.Base64Text;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.transport.tls.AuthorityHash;
import java.nio.charset.StandardCharsets;
import java.util.List;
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
  /// @throws SpiException if the ConfigMap lacks the endpoint or the CA
  String joinCommand(String token) throws SpiException {
    ObjectValue cluster = cluster();
    String server = cluster.text("server").orElse("");
    List<String> hashes = hashes(cluster.text("certificate-authority-data").orElse(""));
    if (!server.startsWith(SCHEME) || hashes.isEmpty()) {
      throw SpiException.misconfigured(
          "the ConfigMap kube-public/cluster-info has no kubeconfig with a server and a CA; check"
              + " that the server runs with --real-nodes");
    }
    return "kubeadm join "
        + server.substring(SCHEME.length())
        + " --token "
        + token
        + hashes.stream()
            .map(hash -> " --discovery-token-ca-cert-hash " + hash)
            .collect(Collectors.joining());
  }

  private ObjectValue cluster() {
    try {
      return YamlReader.parse(configMap.text("data", "kubeconfig").orElse("")).value()
              instanceof ObjectValue kubeconfig
          ? kubeconfig.objects("clusters").stream()
              .flatMap(entry -> entry.object("cluster").stream())
              .findFirst()
              .orElse(ObjectValue.empty())
          : ObjectValue.empty();
    } catch (MalformedException notYaml) {
      return ObjectValue.empty();
    }
  }

  private static List<String> hashes(String encoded) {
    try {
      return AuthorityHash.ofAll(new String(Base64Text.bytes(encoded), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException notBase64) {
      return List.of();
    }
  }
}
