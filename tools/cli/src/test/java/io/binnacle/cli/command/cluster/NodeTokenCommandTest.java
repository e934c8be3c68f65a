package io.binnacle.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cluster.join.JoinToken;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.CaHash;
import io.binnacle.tls.Pki;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeTokenCommandTest {
  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2030-01-01T00:00:00.5Z"), ZoneOffset.UTC);

  @TempDir private Path directory;

  private static ClusterInfo clusterInfo(String kubeconfig) {
    return new ClusterInfo(
        ObjectValue.of("data", ObjectValue.of("kubeconfig", Value.of(kubeconfig))));
  }

  @Test
  void storesATokenAsKubeadmDoes() {
    JoinToken token = new JoinToken("abcdef", "0123456789abcdef");

    ObjectValue secret = NodeTokenCommand.secret(token, Duration.ofHours(24), CLOCK);

    assertThat(secret.text("metadata", "name")).contains("bootstrap-token-abcdef");
    assertThat(secret.text("type")).contains("bootstrap.kubernetes.io/token");
    Map.of(
            "token-id", "abcdef",
            "token-secret", "0123456789abcdef",
            "expiration", "2030-01-02T00:00:00Z",
            "usage-bootstrap-authentication", "true",
            "usage-bootstrap-signing", "true",
            "auth-extra-groups", "system:bootstrappers:kubeadm:default-node-token")
        .forEach((key, value) -> assertThat(secret.text("stringData", key)).contains(value));
    assertThat(
            NodeTokenCommand.secret(token, Duration.ZERO, CLOCK).text("stringData", "expiration"))
        .isEmpty();
  }

  @Test
  void printsACommandOnlyIfEveryCaIsTrusted() throws Exception {
    String first = Pki.open(directory.resolve("a"), List.of(), CLOCK).clientCaPem();
    String second = Pki.open(directory.resolve("b"), List.of(), CLOCK).clientCaPem();
    String bundle =
        Base64.getEncoder().encodeToString((first + second).getBytes(StandardCharsets.UTF_8));
    ClusterInfo info =
        clusterInfo(
            "clusters: [{cluster: {server: 'https://lb:443', certificate-authority-data: '%s'}}]"
                .formatted(bundle));

    assertThat(info.joinCommand("a.b", CaHash.ofAll(first + second)))
        .isEqualTo(
            "kubeadm join lb:443 --token a.b --discovery-token-ca-cert-hash "
                + CaHash.of(first)
                + " --discovery-token-ca-cert-hash "
                + CaHash.of(second));
    assertThatThrownBy(() -> info.joinCommand("a.b", CaHash.ofAll(first)))
        .hasMessageContainingAll(CaHash.of(second), "--trust-ca-hash")
        .hasMessageNotContaining(CaHash.of(first));
    assertThatThrownBy(() -> info.joinCommand("a.b", List.of()))
        .hasMessageContainingAll(CaHash.of(first), CaHash.of(second));
  }

  @ParameterizedTest
  @CsvSource({"''", "[", "clusters: [{cluster: {server: 'https://lb'}}]"})
  void rejectsAnIncompleteClusterInfo(String kubeconfig) {
    assertThatThrownBy(() -> clusterInfo(kubeconfig).joinCommand("a.b", List.of()))
        .hasMessageContaining("--real-nodes");
  }
}
