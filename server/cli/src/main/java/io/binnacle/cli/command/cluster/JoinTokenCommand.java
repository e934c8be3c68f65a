package io.binnacle.cli.command.cluster;

import io.binnacle.apimachinery.time.ConfigDuration;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Command;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cluster.join.JoinToken;
import io.binnacle.cluster.join.StoredJoinTokens;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.CaHash;
import java.time.Clock;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// Creates a token with which servers join the cluster, and prints it with the hash of the
/// cluster's CA.
public final class JoinTokenCommand implements Command {
  public static final Parameter TTL =
      Parameter.flag("--ttl", "DURATION", "How long the token is valid.", "1h");

  private static final int NOT_FOUND = 404;

  private final Clock clock;
  private final RandomGenerator random;

  /// @param random a cryptographically strong source
  public JoinTokenCommand(Clock clock, RandomGenerator random) {
    this.clock = clock;
    this.random = random;
  }

  @Override
  public int run(Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    Duration ttl =
        ConfigDuration.parse(arguments.get(TTL.name()))
            .filter(Duration::isPositive)
            .orElseThrow(
                () ->
                    new ConfigurationException(
                        TTL.name(),
                        "\"" + arguments.get(TTL.name()) + "\" is not a duration such as 30m"));
    try (ApiClient client = TargetServer.client(configuration, environment)) {
      String ca =
          client
              .ca()
              .orElseThrow(
                  () ->
                      new StartException(
                          ErrorKind.CALLER,
                          "--kubeconfig: the kubeconfig has no CA certificate, which is needed for"
                              + " the CA hash"));
      String hash = CaHash.of(ca);
      JoinToken token =
          TokenSecrets.create(
              random, candidate -> store(client, candidate.toSecret(clock.instant().plus(ttl))));
      environment.out().println(token.text() + " " + hash);
      environment.out().flush();
      return ExitStatus.CLEAN;
    }
  }

  /// Stores a token as a Secret, or else where store-only servers keep theirs.
  private static ApiResponse store(ApiClient client, ObjectValue secret) throws SpiException {
    ApiResponse answer = client.post(TokenSecrets.PATH, secret);
    if (answer.status() != NOT_FOUND) {
      return answer;
    }
    ApiResponse other = client.post(StoredJoinTokens.PATH, secret);
    return other.status() == NOT_FOUND ? answer : other;
  }
}
