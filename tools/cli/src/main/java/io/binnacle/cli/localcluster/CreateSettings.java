package io.binnacle.cli.localcluster;

import io.binnacle.cli.command.NamedClusters;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.launcher.BundledRuntime;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.spi.SpiException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Selects what `cluster create` passes on to the server.
public final class CreateSettings {
  /// The settings that do not fit a single server whose data outlives a restart.
  private static final List<Setting<?>> UNSUPPORTED =
      List.of(
          Setting.EPHEMERAL,
          Setting.STORE_ONLY,
          Setting.ETCD_STORE.servers,
          Setting.ETCD_STORE.caFile,
          Setting.ETCD_STORE.certFile,
          Setting.ETCD_STORE.keyFile,
          Setting.ETCD_STORE.prefix,
          Setting.PEER_PORT,
          Setting.SERVERS,
          Setting.CLUSTER_SECRET_FILE,
          Setting.INIT,
          Setting.JOIN,
          Setting.TOKEN,
          Setting.CA_HASH,
          Setting.LEARNER);

  /// The settings that the command itself uses or sets.
  private static final Set<Setting<?>> OWN =
      Set.of(Setting.NAME, Setting.KUBECONFIG, Setting.CONTEXT, Setting.DATA_DIR);

  private CreateSettings() {}

  public static boolean isPassedOn(Setting<?> setting) {
    return !UNSUPPORTED.contains(setting) && !OWN.contains(setting);
  }

  /// Returns the definition of a new cluster. A port that is yet to be chosen is 0.
  static ClusterDefinition definition(Configuration configuration, Optional<Path> kubeconfig)
      throws SpiException {
    check(configuration);
    Map<Setting<?>, String> settings = new TreeMap<>();
    for (Setting<?> setting : Setting.values()) {
      String origin = configuration.value(setting).origin();
      boolean isGiven = origin.equals(setting.flag()) || origin.equals(setting.variable());
      boolean isPort = setting.kind() == Setting.Kind.PORT && configuration.isSet(setting);
      if (isPassedOn(setting) && (isGiven || isPort)) {
        settings.put(setting, configuration.text(setting));
      }
    }
    // "latest" and "go.mod" must not select another version at a later start.
    KubernetesSettings.release(configuration, _ -> {})
        .ifPresent(release -> settings.put(Setting.KUBERNETES_VERSION, release.toString()));
    settings.putIfAbsent(Setting.SECURE_PORT, "0");
    return new ClusterDefinition(
        settings, Path.of("").toAbsolutePath(), configuration.fileName(), jvmOptions(), kubeconfig);
  }

  private static void check(Configuration configuration) throws ConfigurationException {
    configuration.rejectChanged(
        UNSUPPORTED,
        "is not supported for a named cluster; use \"binnacle dev\" or \"binnacle server\"");
    if (configuration.isFlag(Setting.DATA_DIR)) {
      throw new ConfigurationException(
          Setting.DATA_DIR.flag(),
          "is not supported for a named cluster; set "
              + NamedClusters.VARIABLE
              + " to keep clusters in another directory");
    }
    if (configuration.list(Setting.MANIFESTS).contains(StartupManifests.STANDARD_INPUT)) {
      throw configuration.error(
          Setting.MANIFESTS,
          "a named cluster cannot read standard input; save the manifests to a file");
    }
    if (configuration.text(Setting.STORE).equals("memory")) {
      throw configuration.error(
          Setting.STORE,
          "memory would lose the cluster's objects at each restart; use raft-mapdb or h2");
    }
  }

  /// Returns the options of this JVM that suit a server, such as `-Xmx`. An agent's port would be
  /// in use, and the launcher's process ID would make the server exit with this command.
  private static List<String> jvmOptions() {
    return BundledRuntime.userOptions(ManagementFactory.getRuntimeMXBean().getInputArguments())
        .stream()
        .filter(option -> option.startsWith("-X") || option.startsWith("-D"))
        .filter(option -> !option.startsWith("-Dbinnacle.launcher."))
        .toList();
  }
}
