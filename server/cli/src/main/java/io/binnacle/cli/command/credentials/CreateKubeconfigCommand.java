package io.binnacle.cli.command.credentials;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.ownership.DirectoryTrust;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.tls.UserKubeconfig;
import java.util.List;
import java.util.Optional;

/// Creates a kubeconfig for a person, with a client certificate from the cluster's CA.
public final class CreateKubeconfigCommand {
  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.flag("--user", "NAME", "Username; required."),
          Parameter.repeatable("--group", "NAME", "Group of the user."),
          DurationFlag.of("How long the certificate is valid.", "8760h"),
          Parameter.flag(
              "--server",
              "URL",
              "Server URL to put in the kubeconfig. Defaults to the URL in the admin kubeconfig."),
          OutputFlag.PARAMETER);

  private CreateKubeconfigCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Arguments arguments = call.arguments();
    String user = arguments.get("--user");
    if (user.isBlank()) {
      throw new ConfigurationException("--user", "is required; specify the username");
    }
    List<String> groups = arguments.list("--group");
    Optional<String> server = Optional.of(arguments.get("--server")).filter(url -> !url.isEmpty());
    if (server.isPresent() && !server.get().matches("https://[^\\s/]+/?")) {
      throw new ConfigurationException(
          "--server", "\"" + server.get() + "\" is not https://HOST:PORT");
    }
    if (groups.contains(UserInfo.MASTERS)) {
      call.warn(
          "--group: members of "
              + UserInfo.MASTERS
              + " have unrestricted access, and only a CA rotation can revoke it before the"
              + " certificate expires");
    }
    OutputFlag.write(
        UserKubeconfig.create(
            DirectoryTrust.dataDirectory(call.configuration()),
            user,
            groups,
            DurationFlag.read(arguments),
            server,
            call.clock()),
        call);
    return ExitStatus.CLEAN;
  }
}
