package io.binnacle.cli.command.cluster;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cluster.join.JoinToken;
import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.CaHash;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Creates a bootstrap token and prints the `kubeadm join` command, as `kubeadm token create
/// --print-join-command` does.
public final class NodeTokenCommand {
  public static final Parameter TTL =
      Parameter.flag("--ttl", "DURATION", "How long the token is valid; 0s means forever.", "24h");
  public static final Parameter TRUST_CA_HASH =
      Parameter.repeatable(
          "--trust-ca-hash", "HASH", "Hash of a CA for the nodes that your kubeconfig lacks.");

  private static final int NOT_FOUND = 404;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /// How long controllers get to write `cluster-info`. They start after the server is ready.
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private NodeTokenCommand() {}

  public static int run(CommandCall call) throws SpiException, InterruptedException {
    Duration ttl = call.arguments().duration(TTL.name(), time -> !time.isNegative(), "30m");
    try (ApiClient client = call.client()) {
      if (awaitClusterInfo(client, _ -> true).isEmpty()) {
        throw notPrepared("the ConfigMap kube-public/cluster-info does not exist");
      }
      JoinToken token =
          TokenSecrets.create(
              call.random(),
              candidate -> client.post(TokenSecrets.PATH, secret(candidate, ttl, call.clock())));
      // The ConfigMap alone may be left from an import, or from an earlier run with --real-nodes.
      Optional<ClusterInfo> signed =
          awaitClusterInfo(client, info -> info.isSignedWith(token.id()));
      List<String> trusted = new ArrayList<>(call.arguments().list(TRUST_CA_HASH.name()));
      client.ca().map(CaHash::ofAll).ifPresent(trusted::addAll);
      try {
        if (signed.isEmpty()) {
          throw notPrepared("bootstrap-signer-controller did not sign kube-public/cluster-info");
        }
        call.print(signed.get().joinCommand(token.text(), trusted));
      } catch (SpiException e) {
        // Throws if the request failed.
        client.delete(TokenSecrets.PATH + "/" + secretName(token)).object();
        throw e;
      }
      return ExitStatus.CLEAN;
    }
  }

  private static Optional<ClusterInfo> awaitClusterInfo(
      ApiClient client, Predicate<ClusterInfo> condition)
      throws SpiException, InterruptedException {
    Deadline deadline = Deadline.after(TIMEOUT);
    while (true) {
      ApiResponse response = client.get(ClusterInfo.PATH);
      Optional<ClusterInfo> found =
          response.status() == NOT_FOUND
              ? Optional.empty()
              : Optional.of(new ClusterInfo(response.object())).filter(condition);
      if (found.isPresent() || deadline.passed()) {
        return found;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private static SpiException notPrepared(String symptom) {
    return SpiException.misconfigured(
        "nodes cannot join this cluster: " + symptom + ". Start the server with --real-nodes");
  }

  private static String secretName(JoinToken token) {
    return BootstrapTokenSecret.keyOf(token.id()).name();
  }

  /// Returns the Secret of a token with kubeadm's default usages and group.
  ///
  /// @param ttl zero for a token that never expires
  static ObjectValue secret(JoinToken token, Duration ttl, Clock clock) {
    ObjectValue.Builder data =
        ObjectValue.builder()
            .put("description", "Created by \"binnacle node token\".")
            .put("token-id", token.id())
            .put("token-secret", token.secret())
            .put("usage-bootstrap-authentication", "true")
            .put("usage-bootstrap-signing", "true")
            .put("auth-extra-groups", "system:bootstrappers:kubeadm:default-node-token");
    if (!ttl.isZero()) {
      data.put("expiration", clock.instant().plus(ttl).truncatedTo(ChronoUnit.SECONDS).toString());
    }
    return ObjectValue.builder()
        .put("apiVersion", "v1")
        .put("kind", "Secret")
        .put("metadata", ObjectValue.of("name", Value.of(secretName(token))))
        .put("type", BootstrapTokenSecret.TYPE)
        .put("stringData", data.build())
        .build();
  }
}
