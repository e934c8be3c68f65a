package io.binnacle.cli.command.credentials;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.List;

/// Creates a token: for a service account by the API, or for a person in the file of static tokens.
public final class CreateTokenCommand {
  private static final String ACCOUNT = "--service-account";
  private static final String AUDIENCE = "--audience";
  private static final String USER = "--user";
  private static final String GROUP = "--group";

  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.flag(
              ACCOUNT,
              "NAMESPACE/NAME",
              "Service account to request a token for. Requires a running server."),
          DurationFlag.of("How long a service account token is valid.", "1h"),
          Parameter.repeatable(
              AUDIENCE, "NAME", "Audience of a service account token. Defaults to the API server."),
          Parameter.flag(
              USER,
              "NAME",
              "User to create a static token for. The token is added to --token-auth-file and does"
                  + " not expire."),
          Parameter.repeatable(GROUP, "NAME", "Group of that user."),
          OutputFlag.PARAMETER);

  private CreateTokenCommand() {}

  public static int run(CommandCall call) throws SpiException {
    boolean forAccount = !call.arguments().get(ACCOUNT).isEmpty();
    boolean forPerson = !call.arguments().get(USER).isEmpty();
    if (forAccount == forPerson) {
      throw new ConfigurationException(
          ACCOUNT + ", " + USER, "specify one of these flags" + (forPerson ? ", not both" : ""));
    }
    if (forPerson && DurationFlag.isGiven(call.arguments())) {
      throw new ConfigurationException(
          "--duration",
          "static tokens do not expire; \"binnacle kubeconfig create\" creates credentials that"
              + " do");
    }
    String token = forPerson ? addStaticToken(call) : requestToken(call);
    OutputFlag.write(token + "\n", call);
    return ExitStatus.CLEAN;
  }

  private static String addStaticToken(CommandCall call) throws SpiException {
    Path file =
        call.configuration()
            .path(Setting.AUTHENTICATION.tokenAuthFile)
            .orElseThrow(
                () ->
                    new ConfigurationException(
                        Setting.AUTHENTICATION.tokenAuthFile.flag(),
                        "is required; specify the static token file that the server reads"));
    return new StaticTokens(file, call.random())
        .add(call.arguments().get(USER), call.arguments().list(GROUP));
  }

  private static String requestToken(CommandCall call) throws SpiException {
    String account = call.arguments().get(ACCOUNT);
    if (!account.matches("[a-z0-9.-]+/[a-z0-9.-]+")) {
      throw new ConfigurationException(ACCOUNT, "\"" + account + "\" is not NAMESPACE/NAME");
    }
    String namespace = account.substring(0, account.indexOf('/'));
    String name = account.substring(account.indexOf('/') + 1);
    ObjectValue.Builder spec =
        ObjectValue.builder()
            .put("expirationSeconds", DurationFlag.read(call.arguments()).toSeconds());
    List<String> audiences = call.arguments().list(AUDIENCE);
    if (!audiences.isEmpty()) {
      spec.put("audiences", TextLists.of(audiences));
    }
    ObjectValue request =
        ObjectValue.builder()
            .put("apiVersion", "authentication.k8s.io/v1")
            .put("kind", "TokenRequest")
            .put("spec", spec.build())
            .build();
    try (ApiClient client = call.client()) {
      return client
          .post("/api/v1/namespaces/" + namespace + "/serviceaccounts/" + name + "/token", request)
          .object()
          .text("status", "token")
          .orElse("");
    }
  }
}
