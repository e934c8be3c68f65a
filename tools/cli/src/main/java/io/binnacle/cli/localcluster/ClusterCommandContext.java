package io.binnacle.cli.localcluster;

import io.binnacle.cli.command.Arguments;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.launcher.FileOwnershipCheck;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.ownership.DirectoryTrust;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// One run of a [ClusterCommand].
public record ClusterCommandContext(
    ClustersDirectory home,
    Configuration configuration,
    Arguments arguments,
    CommandEnvironment environment) {

  /// Returns the cluster that `--name` selects, which need not exist.
  LocalCluster cluster() throws SpiException {
    String flag = ClusterCommand.NAME.name();
    return home.cluster(LocalCluster.requireValidName(flag, arguments.get(flag)));
  }

  LocalCluster existingCluster() throws IOException, SpiException {
    LocalCluster cluster = cluster();
    home.requireExists(cluster);
    DirectoryTrust.requireNoForeignLinks(cluster.directory());
    return cluster;
  }

  /// Returns an existing cluster that no other command changes until this one ends.
  LocalCluster lockedCluster() throws IOException, SpiException {
    home.lock(cluster(), environment);
    return existingCluster();
  }

  /// Returns the definition of a cluster, without what another user could have added to it to run
  /// code or to reach this user's files.
  ClusterDefinition definition(LocalCluster cluster) throws IOException, SpiException {
    return trusted(
        cluster,
        ClusterDefinition.read(cluster),
        FileOwnershipCheck.findWeakness(cluster.definitionFile()));
  }

  /// As [#definition], for a command that may start the server. Without its files, the server would
  /// run with weaker authorization, admission, auditing or encryption.
  ClusterDefinition definitionForStart(LocalCluster cluster) throws IOException, SpiException {
    ClusterDefinition stored = ClusterDefinition.read(cluster);
    Optional<String> weakness = FileOwnershipCheck.findWeakness(cluster.definitionFile());
    if (weakness.isPresent() && !stored.fileFlags().isEmpty()) {
      throw SpiException.misconfigured(
          "cannot trust the %s of %s, because another user can modify it: %s; fix the owner or the mode, or run the command as the owner"
              .formatted(String.join(", ", stored.fileFlags()), cluster, weakness.get()));
    }
    return trusted(cluster, stored, weakness);
  }

  private ClusterDefinition trusted(
      LocalCluster cluster, ClusterDefinition stored, Optional<String> weakness) {
    if (weakness.isEmpty()) {
      return stored;
    }
    List<String> ignored = stored.outsideReferences();
    if (!ignored.isEmpty()) {
      environment.warn(
          "ignoring the %s of %s, because another user can modify it: %s"
              .formatted(String.join(", ", ignored), cluster, weakness.get()));
    }
    return stored.withoutOutsideReferences(cluster);
  }

  /// Rejects server flags, which every command accepts, where they would be silently ignored.
  void rejectServerFlags(Setting<?>... allowed) throws ConfigurationException {
    for (Setting<?> setting : Setting.values()) {
      if (configuration.isFlag(setting)
          && setting != Setting.NAME
          && !List.of(allowed).contains(setting)) {
        throw new ConfigurationException(
            setting.flag(), "has no effect here; a cluster keeps the flags of \"cluster create\"");
      }
    }
  }

  void warn(String what) {
    environment.warn(what);
  }

  void print(String line) {
    environment.out().println(line);
  }
}
