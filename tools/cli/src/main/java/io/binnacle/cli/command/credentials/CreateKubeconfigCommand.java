package io.binnacle.cli.command.credentials;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.NamedClusters;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.Target;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.tls.ServiceAccountCredentials;
import io.binnacle.tls.UserKubeconfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Creates a kubeconfig for a person, with a client certificate from the cluster's CA, or for a
/// ServiceAccount.
public final class CreateKubeconfigCommand {
  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.flag("--user", "NAME", "User to issue a client certificate for."),
          Parameter.repeatable("--group", "NAME", "Group of the user."),
          ServiceAccountFlag.PARAMETER,
          DurationFlag.of("How long the certificate or token is valid.", "8760h"),
          Parameter.flag(
              "--server",
              "URL",
              "Server URL to put in the kubeconfig. Defaults to the URL in the admin kubeconfig."),
          OutputFlag.PARAMETER);

  private CreateKubeconfigCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Arguments arguments = call.arguments();

    Optional<String> server = Optional.of(arguments.get("--server")).filter(url -> !url.isEmpty());
    if (server.isPresent() && !server.get().matches("https://[^\\s/]+/?")) {
      throw new ConfigurationException(
          "--server", "\"" + server.get() + "\" is not https://HOST:PORT");
    }
    boolean forAccount = arguments.isGiven(ServiceAccountFlag.FLAG);
    if (forAccount && (arguments.isGiven("--user") || arguments.isGiven("--group"))) {
      throw new ConfigurationException(
          ServiceAccountFlag.FLAG, "cannot be combined with --user or --group");
    }
    OutputFlag.write(forAccount ? forServiceAccount(call, server) : forUser(call, server), call);
    return ExitStatus.CLEAN;
  }

  private static String forServiceAccount(CommandCall call, Optional<String> server)
      throws SpiException {
    ServiceAccountCredentials account = ServiceAccountFlag.read(call.arguments());
    Duration life = DurationFlag.read(call.arguments());
    Target target = TargetServer.select(call.configuration(), call.environment());
    KubeconfigEntry cluster = target.kubeconfig().currentCluster();
    try (ApiClient client = call.clientOf(target)) {
      ObjectValue fields =
          cluster.content().with("server", Value.of(server.orElse(client.server())));
      return account.kubeconfig(
          new KubeconfigEntry(cluster.file(), cluster.description(), fields),
          ServiceAccountFlag.requestToken(client, account, life, List.of()),
          Optional.empty());
    }
  }

  private static String forUser(CommandCall call, Optional<String> server) throws SpiException {
    Arguments arguments = call.arguments();
    String user = arguments.get("--user");
    if (user.isBlank()) {
      throw new ConfigurationException(
          "--user", "is required; specify the username, or use --service-account");
    }
    List<String> groups = arguments.list("--group");
    if (groups.contains(UserInfo.MASTERS)) {
      call.warn(
          "--group: members of "
              + UserInfo.MASTERS
              + " have unrestricted access, and only a CA rotation can revoke it before the"
              + " certificate expires");
    }
    return UserKubeconfig.create(
        dataDirectory(call), user, groups, DurationFlag.read(arguments), server, call.clock());
  }

  /// Returns the directory with the CA's key.
  private static Path dataDirectory(CommandCall call) throws SpiException {
    Configuration configuration = call.configuration();
    NamedClusters.rejectNameFlag(configuration, call.environment());
    return TargetServer.dataDirectory(configuration, call.environment())
        .orElseThrow(
            () ->
                configuration.error(
                    configuration.isSet(Setting.CONTEXT) ? Setting.CONTEXT : Setting.KUBECONFIG,
                    "is not a named cluster, and --user needs the CA's key; use --data-dir instead"));
  }
}
