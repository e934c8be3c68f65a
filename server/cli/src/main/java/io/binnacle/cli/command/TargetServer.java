package io.binnacle.cli.command;

import io.binnacle.cli.ownership.DirectoryTrust;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.configuration.Configuration;
import io.binnacle.cli.configuration.Setting;
import io.binnacle.spi.SpiException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Chooses the server that a command sends its requests to: the one in the file that `--kubeconfig`
/// names, else the one that owns the data directory, else the one in the files that the variable
/// `KUBECONFIG` names, as for kubectl.
public final class TargetServer {
  /// The file in the data directory to which a server writes the administrator's kubeconfig.
  public static final String ADMIN_KUBECONFIG = "admin.kubeconfig";

  private static final String VARIABLE = "KUBECONFIG";

  private TargetServer() {}

  public static ApiClient client(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    Optional<Path> kubeconfig = configuration.path(Setting.KUBECONFIG);
    if (kubeconfig.isPresent()) {
      return ApiClient.of(kubeconfig.get());
    }
    Path ownKubeconfig = adminKubeconfig(configuration);
    if (Files.exists(ownKubeconfig)) {
      return ApiClient.ofGenerated(
          DirectoryTrust.dataDirectory(configuration).resolve(ADMIN_KUBECONFIG));
    }
    List<Path> kubeconfigsFromVariable = kubeconfigsInVariable(environment);
    if (kubeconfigsFromVariable.isEmpty()) {
      throw SpiException.misconfigured(
          ownKubeconfig
              + ": kubeconfig not found; start a server, or select one with --data-dir,"
              + " --kubeconfig or KUBECONFIG");
    }
    return ApiClient.of(kubeconfigsFromVariable);
  }

  /// Returns a client for commands that act as a user instead of the administrator. They prefer
  /// `KUBECONFIG` to the default data directory, and last try `~/.kube/config`.
  public static ApiClient userClient(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    if (configuration.isSet(Setting.KUBECONFIG) || configuration.isSet(Setting.DATA_DIR)) {
      return client(configuration, environment);
    }
    List<Path> kubeconfigsFromVariable = kubeconfigsInVariable(environment);
    if (!kubeconfigsFromVariable.isEmpty()) {
      return ApiClient.of(kubeconfigsFromVariable);
    }
    Path home = homeKubeconfig(environment);
    return Files.exists(home) && !Files.exists(adminKubeconfig(configuration))
        ? ApiClient.of(home)
        : client(configuration, environment);
  }

  /// Returns `~/.kube/config`.
  public static Path homeKubeconfig(CommandEnvironment environment) {
    return environment.userHome().resolve(".kube/config");
  }

  /// Returns the files that the variable `KUBECONFIG` lists.
  public static List<Path> kubeconfigsInVariable(CommandEnvironment environment) {
    return Stream.of(
            environment
                .variables()
                .getOrDefault(VARIABLE, "")
                .split(Pattern.quote(File.pathSeparator)))
        .filter(name -> !name.isEmpty())
        .map(Path::of)
        .toList();
  }

  public static Path adminKubeconfig(Configuration configuration) {
    return Path.of(configuration.text(Setting.DATA_DIR)).resolve(ADMIN_KUBECONFIG);
  }
}
