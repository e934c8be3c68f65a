package io.binnacle.cli.localcluster;

import io.binnacle.cli.client.KubeconfigEditor;
import io.binnacle.cli.client.ManagedKubeconfigContext;
import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The kubeconfig files that kubectl would read: that of `--kubeconfig`, else those in
/// `KUBECONFIG`, else `~/.kube/config`.
///
/// @param files absolute paths, in the order of their precedence; not empty
record UserKubeconfigs(List<Path> files) {
  private static final KubeconfigEditor EDITOR = new KubeconfigEditor(Duration.ofSeconds(30));

  static UserKubeconfigs of(Arguments arguments, CommandEnvironment environment)
      throws ConfigurationException {
    String flag = Setting.KUBECONFIG.flag();
    List<Path> files =
        arguments.isGiven(flag)
            ? List.of(arguments.path(flag))
            : TargetServer.kubectlKubeconfigs(environment);
    return new UserKubeconfigs(files.stream().map(Path::toAbsolutePath).distinct().toList());
  }

  /// Returns the file to which kubectl would add an entry: the first that exists, else the last.
  /// Empty for a device such as `/dev/null`.
  ///
  /// @throws SpiException if the context cannot be added
  Optional<Path> target(ManagedKubeconfigContext context) throws SpiException {
    Path target = files.stream().filter(Files::exists).findFirst().orElse(files.getLast());
    if (Files.exists(target) && !Files.isRegularFile(target) && !Files.isDirectory(target)) {
      return Optional.empty();
    }
    if (target.endsWith(TargetServer.ADMIN_KUBECONFIG)
        && Files.isDirectory(target.resolveSibling("pki"))) {
      throw SpiException.misconfigured(
          target
              + ": belongs to another server, which overwrites it; unset KUBECONFIG, or specify"
              + " another file with --kubeconfig");
    }
    for (Path file : files) {
      context.requireNameIsFree(file, KubeconfigFiles.readForUpdate(file));
    }
    return Optional.of(target);
  }

  /// Adds a cluster's context to a file, or updates it.
  ///
  /// @param select whether it becomes the current context
  static void add(LocalCluster cluster, Path file, boolean select) throws SpiException {
    ManagedKubeconfigContext context = cluster.context();
    EDITOR.addCredentials(
        file,
        kubeconfig -> {
          context.requireNameIsFree(file, kubeconfig);
          ObjectValue added = context.addTo(kubeconfig, cluster.adminKubeconfig());
          return select ? context.select(added) : added;
        });
  }

  /// Removes a context from these files and from the one that it was added to.
  ///
  /// @throws SpiException if the file `addedTo` cannot be read, or a file cannot be changed
  void remove(
      ManagedKubeconfigContext context, Optional<Path> addedTo, CommandEnvironment environment)
      throws SpiException {
    Map<Path, ObjectValue> contents = new LinkedHashMap<>();
    for (Path file : Stream.concat(addedTo.stream(), files.stream()).distinct().toList()) {
      try {
        if (Files.isRegularFile(file)) {
          contents.put(file, KubeconfigFiles.readForUpdate(file));
        }
      } catch (SpiException e) {
        if (addedTo.equals(Optional.of(file))) {
          throw e;
        }
        environment.warn(String.valueOf(e.getMessage()));
      }
    }
    List<String> names =
        contents.values().stream().flatMap(each -> context.contextsIn(each).stream()).toList();
    for (Map.Entry<Path, ObjectValue> file : contents.entrySet()) {
      // Other files are not even locked, since they may be read-only.
      if (!context.removeFrom(file.getValue(), names).equals(file.getValue())) {
        EDITOR.edit(file.getKey(), kubeconfig -> context.removeFrom(kubeconfig, names));
      }
    }
  }
}
