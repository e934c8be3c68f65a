package io.binnacle.cli.command;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cluster.maintenance.ServerStatus;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ShellWords;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.ownership.DirectoryTrust;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Value;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The one rule by which commands select a server.
///
/// The data directory, `--kubeconfig` and `--context` are explicit wherever they are set, and
/// nothing replaces them. Without them, the default data directory and kubectl's current context
/// are the candidates. Two candidates of the same rank must belong to one cluster.
public final class TargetServer {
  /// The file in the data directory to which a server writes the administrator's kubeconfig.
  public static final String ADMIN_KUBECONFIG = "admin.kubeconfig";

  private static final String VARIABLE = "KUBECONFIG";

  private TargetServer() {}

  /// Returns the target of an administrator's command.
  public static Target select(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    return select(configuration, environment, /* prefersUser= */ false);
  }

  /// Returns the same cluster as [#select], with kubectl's credentials if both defaults exist.
  public static Target selectAsUser(Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    return select(configuration, environment, /* prefersUser= */ true);
  }

  private static Target select(
      Configuration configuration, CommandEnvironment environment, boolean prefersUser)
      throws SpiException {
    if (hasKubeconfigSetting(configuration)) {
      Target target = ofKubeconfigSettings(configuration, environment);
      requireSameAsDataDirectory(target, configuration);
      return target;
    }
    if (configuration.isSet(Setting.DATA_DIR)) {
      return ofDataDirectory(configuration);
    }
    Optional<Target> current = currentContext(environment);
    if (current.isEmpty()) {
      return ofDataDirectory(configuration);
    }
    if (!hasAdminKubeconfig(configuration)) {
      return current.get();
    }
    Target local = ofDataDirectory(configuration);
    requireSameDefaults(local, current.get(), configuration);
    return prefersUser ? current.get() : local;
  }

  /// Whether a setting selects a kubeconfig other than that of the data directory.
  public static boolean hasKubeconfigSetting(Configuration configuration) {
    return configuration.isSet(Setting.KUBECONFIG) || configuration.isSet(Setting.CONTEXT);
  }

  /// Returns the data directory of the selected cluster, for a command that needs a server's files.
  /// A directory that only the default selects need not exist.
  ///
  /// @return empty if the cluster has no data directory here that the command knows of
  public static Optional<Path> dataDirectory(
      Configuration configuration, CommandEnvironment environment) throws SpiException {
    Path data = DirectoryTrust.dataDirectory(configuration);
    if (!hasKubeconfigSetting(configuration)) {
      Optional<Target> current =
          configuration.isSet(Setting.DATA_DIR) ? Optional.empty() : currentContext(environment);
      if (current.isEmpty()) {
        return Optional.of(data);
      }
      if (hasAdminKubeconfig(configuration)) {
        requireSameDefaults(ofDataDirectory(configuration), current.get(), configuration);
        return Optional.of(data);
      }
      String context = current.get().kubeconfig().currentContextName().orElseThrow();
      return directoryOfNamedCluster(context, current.get(), environment)
          .or(() -> Optional.of(data));
    }
    Target target = select(configuration, environment);
    if (configuration.isSet(Setting.CONTEXT)) {
      Optional<Path> named =
          directoryOfNamedCluster(configuration.text(Setting.CONTEXT), target, environment);
      if (named.isPresent()) {
        return named;
      }
    }
    return hasAdminKubeconfig(configuration) && ofDataDirectory(configuration).isSameCluster(target)
        ? Optional.of(data)
        : Optional.empty();
  }

  private static Optional<Path> directoryOfNamedCluster(
      String context, Target target, CommandEnvironment environment) throws SpiException {
    Optional<Path> named = namedClusterKubeconfig(context, environment);
    return named.isPresent() && ofNamedCluster(named.get()).server().equals(target.server())
        ? named.map(Path::getParent)
        : Optional.empty();
  }

  /// Returns [#dataDirectory] for a command that cannot do without it.
  public static Path requireDataDirectory(
      Configuration configuration, CommandEnvironment environment) throws SpiException {
    NamedClusters.rejectNameFlag(configuration, environment);
    return dataDirectory(configuration, environment)
        .orElseThrow(
            () ->
                configuration.error(
                    configuration.isSet(Setting.CONTEXT) ? Setting.CONTEXT : Setting.KUBECONFIG,
                    "selects a cluster whose data directory is unknown, and this command needs its files; remove the setting, and use --data-dir"));
  }

  private static void requireSameDefaults(Target local, Target current, Configuration configuration)
      throws SpiException {
    if (!local.isSameCluster(current)) {
      throw new ConfigurationException(
          "",
          "%s and %s are different clusters; select one with --data-dir %s or --context %s"
              .formatted(
                  local.describe(),
                  current.describe(),
                  configuration.dataDirectory(),
                  ShellWords.quotedIfNeeded(
                      current.kubeconfig().currentContextName().orElseThrow())));
    }
  }

  /// Only a flag must be the directory of a server: the container image and the package set the
  /// directory for every user and command, also for those that connect to another machine.
  private static void requireSameAsDataDirectory(Target target, Configuration configuration)
      throws SpiException {
    if (configuration.isFlag(Setting.DATA_DIR)
        || (configuration.isSet(Setting.DATA_DIR)
            && Files.isReadable(adminKubeconfig(configuration)))) {
      Target local = ofDataDirectory(configuration);
      if (!local.isSameCluster(target)) {
        Setting<?> other =
            configuration.isSet(Setting.CONTEXT) ? Setting.CONTEXT : Setting.KUBECONFIG;
        throw configuration.error(
            Setting.DATA_DIR,
            "selects %s, but %s selects another cluster, %s; remove one of the two settings"
                .formatted(local.describe(), configuration.sourceOf(other), target.describe()));
      }
    }
  }

  /// True also in a directory that this user cannot enter, which still belongs to a cluster.
  private static boolean hasAdminKubeconfig(Configuration configuration) {
    return !Files.notExists(adminKubeconfig(configuration));
  }

  private static Target ofDataDirectory(Configuration configuration) throws SpiException {
    if (!hasAdminKubeconfig(configuration)) {
      throw SpiException.misconfigured(
          adminKubeconfig(configuration)
              + ": kubeconfig not found; "
              + (configuration.isSet(Setting.DATA_DIR)
                  ? "check %s, or remove it and use --kubeconfig or --context"
                      .formatted(configuration.sourceOf(Setting.DATA_DIR))
                  : "start a server, or select one with --data-dir, --kubeconfig or KUBECONFIG"));
    }
    Path data = DirectoryTrust.dataDirectory(configuration);
    return new Target(
        KubeconfigFiles.readGenerated(data.resolve(ADMIN_KUBECONFIG)), "data directory " + data);
  }

  private static Target ofNamedCluster(Path kubeconfig) throws SpiException {
    return new Target(
        KubeconfigFiles.readGenerated(kubeconfig), "data directory " + kubeconfig.getParent());
  }

  /// Returns what kubectl would use; empty if it has no current context.
  ///
  /// @throws SpiException also if no file in `KUBECONFIG` exists
  private static Optional<Target> currentContext(CommandEnvironment environment)
      throws SpiException {
    if (kubeconfigsInVariable(environment).isEmpty()
        && !Files.exists(homeKubeconfig(environment))) {
      return Optional.empty();
    }
    KubeconfigFiles kubeconfig = KubeconfigFiles.readMerged(kubectlKubeconfigs(environment));
    return kubeconfig.currentContextName().isPresent()
        ? Optional.of(Target.ofContext(kubeconfig))
        : Optional.empty();
  }

  /// Finds a context as kubectl does, or else a named cluster, which need not have a context.
  private static Target ofKubeconfigSettings(
      Configuration configuration, CommandEnvironment environment) throws SpiException {
    String name = configuration.text(Setting.CONTEXT);
    String source = configuration.sourceOf(Setting.CONTEXT);
    Optional<Path> file = configuration.path(Setting.KUBECONFIG);
    if (file.isPresent()) {
      KubeconfigFiles kubeconfig = KubeconfigFiles.read(file.get());
      return Target.ofContext(
          name.isEmpty()
              ? kubeconfig
              : kubeconfig
                  .selecting(name)
                  .orElseThrow(
                      () ->
                          new ConfigurationException(
                              source, file.get() + " has no context " + quoted(name))));
    }
    List<Path> files = kubectlKubeconfigs(environment);
    if (files.stream().anyMatch(Files::exists)) {
      Optional<KubeconfigFiles> selected = KubeconfigFiles.readMerged(files).selecting(name);
      if (selected.isPresent()) {
        return Target.ofContext(selected.get());
      }
    }
    Optional<Path> own = namedClusterKubeconfig(name, environment);
    if (own.isPresent()) {
      return ofNamedCluster(own.get());
    }
    throw new ConfigurationException(
        source,
        quoted(name)
            + " is neither a context nor a named cluster; list them with \"kubectl config"
            + " get-contexts\" and \"binnacle cluster list\"");
  }

  private static Optional<Path> namedClusterKubeconfig(
      String context, CommandEnvironment environment) throws SpiException {
    Optional<Path> own = NamedClusters.adminKubeconfig(context, environment);
    return own.isPresent()
        ? own
        : NamedClusters.adminKubeconfig(
            context.replaceFirst("^" + NamedClusters.CONTEXT_PREFIX, ""), environment);
  }

  /// Returns a client of the target.
  ///
  /// @throws SpiException also if `--name` is not the name of the server
  static ApiClient client(
      Target target, Configuration configuration, CommandEnvironment environment)
      throws SpiException {
    ApiClient client = ApiClient.of(target.kubeconfig());
    try {
      if (configuration.isFlag(Setting.NAME)) {
        requireName(client, configuration.text(Setting.NAME), environment);
      }
      return client;
    } catch (SpiException e) {
      client.close();
      throw e;
    }
  }

  private static void requireName(ApiClient client, String name, CommandEnvironment environment)
      throws SpiException {
    Optional<Path> named = NamedClusters.adminKubeconfig(name, environment);
    if (named.isPresent() && ofNamedCluster(named.get()).server().equals(client.server())) {
      return;
    }
    if (!client.get(ServerStatus.PATH).object().hasTextAt(name, "node")) {
      throw new ConfigurationException(
          Setting.NAME.flag(),
          "the server at %s is not %s; select a cluster with --context%s"
              .formatted(client.server(), quoted(name), named.isPresent() ? " " + name : ""));
    }
  }

  private static String quoted(String name) {
    return JsonWriter.text(Value.of(name));
  }

  /// Returns the files that kubectl reads by default. They need not exist.
  public static List<Path> kubectlKubeconfigs(CommandEnvironment environment) {
    List<Path> inVariable = kubeconfigsInVariable(environment);
    return inVariable.isEmpty() ? List.of(homeKubeconfig(environment)) : inVariable;
  }

  private static Path homeKubeconfig(CommandEnvironment environment) {
    return environment.userHome().resolve(".kube/config");
  }

  private static List<Path> kubeconfigsInVariable(CommandEnvironment environment) {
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
    return configuration.dataDirectory().resolve(ADMIN_KUBECONFIG);
  }
}
