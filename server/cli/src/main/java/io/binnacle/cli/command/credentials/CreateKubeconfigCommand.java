package io.binnacle.cli.command.credentials;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.Command;
import io.binnacle.cli.command.CommandEnvironment;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.configuration.Configuration;
import io.binnacle.cli.configuration.Setting;
import io.binnacle.cli.process.ExitStatus;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.transport.tls.UserKubeconfig;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/// Creates a kubeconfig for a person, with a client certificate from the cluster's CA.
public final class CreateKubeconfigCommand implements Command {
  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.flag("--user", "NAME", "the user's name; required", Parameter.NO_DEFAULT),
          Parameter.repeatable("--group", "NAME", "a group of the user; repeatable"),
          DurationFlag.of("how long the certificate is valid", "8760h"),
          Parameter.flag(
              "--server",
              "URL",
              "the server's URL for the user; that of the admin kubeconfig if unset",
              Parameter.NO_DEFAULT),
          OutputFlag.PARAMETER);

  private final Clock clock;

  public CreateKubeconfigCommand(Clock clock) {
    this.clock = clock;
  }

  @Override
  public int run(Configuration configuration, Arguments arguments, CommandEnvironment environment)
      throws SpiException {
    String user = arguments.get("--user");
    if (user.isBlank()) {
      throw new ConfigurationException("--user", "must be given: the user's name");
    }
    List<String> groups = arguments.list("--group");
    Optional<String> server = Optional.of(arguments.get("--server")).filter(url -> !url.isEmpty());
    if (server.isPresent() && !server.get().matches("https://[^\\s/]+/?")) {
      throw new ConfigurationException(
          "--server", "\"" + server.get() + "\" is not https://HOST:PORT");
    }
    if (groups.contains(UserInfo.MASTERS)) {
      environment.warn(
          "--group: members of "
              + UserInfo.MASTERS
              + " may do everything, and nothing but a new CA takes that away before the"
              + " certificate expires");
    }
    OutputFlag.write(
        UserKubeconfig.create(
            Path.of(configuration.text(Setting.DATA_DIR)),
            user,
            groups,
            DurationFlag.read(arguments),
            server,
            clock),
        arguments,
        environment);
    return ExitStatus.CLEAN;
  }
}
