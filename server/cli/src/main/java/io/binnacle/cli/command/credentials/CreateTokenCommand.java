package io.binnacle.cli.command.credentials;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Command;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;

/// Creates a token: for a service account by the API, or for a person in the file of static tokens.
public final class CreateTokenCommand implements Command {
  private static final String ACCOUNT = "--service-account";
  private static final String AUDIENCE = "--audience";
  private static final String USER = "--user";
  private static final String GROUP = "--group";

  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.flag(
              ACCOUNT,
              "NAMESPACE/NAME",
              "Service account to request a token for. Requires a running server.",
              Parameter.NO_DEFAULT),
          DurationFlag.of("How long a service account token is valid.", "1h"),
          Parameter.repeatable(
              AUDIENCE, "NAME", "Audience of a service account token. Defaults to the API server."),
          Parameter.flag(
              USER,
              "NAME",
              "User to create a static token for. The token is added to --token-auth-file and does"
                  + " not expire.",
              Parameter.NO_DEFAULT),
          Parameter.repeatable(GROUP, "NAME", "Group of that user."),
          OutputFlag.PARAMETER);

  private final RandomGenerator random;

  /// @param random a cryptographically strong source
  public CreateTokenCommand(RandomGenerator random) {
    this.random = random;
  }

  @Override
  public int run(Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    boolean forAccount = !arguments.get(ACCOUNT).isEmpty();
    boolean forPerson = !arguments.get(USER).isEmpty();
    if (forAccount == forPerson) {
      throw new ConfigurationException(
          ACCOUNT + ", " + USER, "specify one of these flags" + (forPerson ? ", not both" : ""));
    }
    if (forPerson && DurationFlag.isGiven(arguments)) {
      throw new ConfigurationException(
          "--duration",
          "static tokens do not expire; \"binnacle kubeconfig create\" creates credentials that"
              + " do");
    }
    String token =
        forPerson
            ? addStaticToken(configuration, arguments)
            : requestToken(configuration, arguments, environment);
    OutputFlag.write(token + "\n", arguments, environment);
    return ExitStatus.CLEAN;
  }

  private String addStaticToken(Configuration configuration, Arguments arguments)
      throws SpiException {
    Path file =
        configuration
            .path(Setting.AUTHENTICATION.tokenAuthFile)
            .orElseThrow(
                () ->
                    new ConfigurationException(
                        Setting.AUTHENTICATION.tokenAuthFile.flag(),
                        "is required; specify the static token file that the server reads"));
    return new StaticTokens(file, random).add(arguments.get(USER), arguments.list(GROUP));
  }

  private static String requestToken(
      Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    String account = arguments.get(ACCOUNT);
    if (!account.matches("[a-z0-9.-]+/[a-z0-9.-]+")) {
      throw new ConfigurationException(ACCOUNT, "\"" + account + "\" is not NAMESPACE/NAME");
    }
    String namespace = account.substring(0, account.indexOf('/'));
    String name = account.substring(account.indexOf('/') + 1);
    ObjectValue.Builder spec =
        ObjectValue.builder().put("expirationSeconds", DurationFlag.read(arguments).toSeconds());
    List<String> audiences = arguments.list(AUDIENCE);
    if (!audiences.isEmpty()) {
      spec.put("audiences", new ListValue(audiences.stream().<Value>map(Value::of).toList()));
    }
    ObjectValue request =
        ObjectValue.builder()
            .put("apiVersion", "authentication.k8s.io/v1")
            .put("kind", "TokenRequest")
            .put("spec", spec.build())
            .build();
    try (ApiClient client = TargetServer.client(configuration, environment)) {
      return client
          .post("/api/v1/namespaces/" + namespace + "/serviceaccounts/" + name + "/token", request)
          .object()
          .text("status", "token")
          .orElse("");
    }
  }
}
