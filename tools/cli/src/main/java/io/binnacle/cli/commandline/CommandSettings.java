package io.binnacle.cli.commandline;

import io.binnacle.cli.command.server.ValidateCommand;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.KubernetesSettings;
import java.util.HashSet;
import java.util.Set;

/// The settings that a command's help lists. Every command accepts all settings, so that the same
/// flags can be passed to each.
record CommandSettings(Set<Setting<?>> listed) {
  private static final int MAX_ON_ONE_SCREEN = 16;

  /// For commands that show or check the configuration.
  static final CommandSettings ALL = new CommandSettings(Set.copyOf(Setting.values()));

  /// For a server without a cluster.
  static final CommandSettings SINGLE_SERVER =
      allExcept(
          Setting.NAME,
          Setting.PEER_PORT,
          Setting.SERVERS,
          Setting.CLUSTER_SECRET_FILE,
          Setting.INIT,
          Setting.JOIN,
          Setting.TOKEN,
          Setting.CA_HASH,
          Setting.LEARNER,
          Setting.KUBECONFIG,
          Setting.CONTEXT);

  /// For a member of a cluster.
  static final CommandSettings MEMBER =
      allExcept(
          Setting.EPHEMERAL,
          Setting.WATCH_PLUGINS,
          Setting.DEFAULT_CONTROLLERS,
          Setting.KUBECONFIG,
          Setting.CONTEXT);

  /// For commands that send requests to a server, or use its keys.
  static final CommandSettings CLIENT = of(Setting.DATA_DIR, Setting.KUBECONFIG, Setting.CONTEXT);

  /// For the command that checks a running server or a stopped one's files.
  static final CommandSettings DOCTOR =
      of(
          Setting.DATA_DIR,
          Setting.KUBECONFIG,
          Setting.CONTEXT,
          Setting.PLUGINS_DIR,
          Setting.BACKUP_DIR);

  /// For the command that creates tokens.
  static final CommandSettings TOKENS =
      of(
          Setting.DATA_DIR,
          Setting.KUBECONFIG,
          Setting.CONTEXT,
          Setting.AUTHENTICATION.tokenAuthFile);

  /// For commands that read or write a store while no server uses it.
  static final CommandSettings OFFLINE_STORE =
      of(Setting.DATA_DIR, Setting.STORE, Setting.PLUGINS_DIR, Setting.ENCRYPTION.providerConfig);

  /// For commands that replace the store which they find in the data directory.
  static final CommandSettings STOPPED_STORE = of(Setting.DATA_DIR, Setting.PLUGINS_DIR);

  /// For the command that imports a snapshot of etcd.
  static final CommandSettings IMPORT =
      of(
          Setting.DATA_DIR,
          Setting.STORE,
          Setting.PLUGINS_DIR,
          Setting.STORE_ONLY,
          Setting.KUBERNETES_VERSION,
          Setting.ENCRYPTION.providerConfig);

  /// For the command that builds the AOT cache, of which ephemeral servers have their own.
  static final CommandSettings AOT_CACHE = of(Setting.EPHEMERAL);

  /// For commands that select a Kubernetes version, but run no server of their own.
  static final CommandSettings KUBERNETES = new CommandSettings(Set.copyOf(KubernetesSettings.ALL));

  /// For the command that checks manifests.
  static final CommandSettings VALIDATE = new CommandSettings(Set.copyOf(ValidateCommand.SETTINGS));

  /// For commands that need no setting.
  static final CommandSettings NONE = of();

  /// For the command that lists plugins: the settings that enable extensions.
  static final CommandSettings PLUGINS =
      of(
          Setting.PLUGINS_DIR,
          Setting.STORE,
          Setting.AUTHENTICATION.authenticators,
          Setting.AUTHORIZATION.mode,
          Setting.ADMISSION.enable,
          Setting.ADMISSION.disable,
          Setting.AUDIT.sinkNames);

  CommandSettings {
    listed = Set.copyOf(listed);
  }

  private static CommandSettings of(Setting<?>... listed) {
    return new CommandSettings(Set.of(listed));
  }

  private static CommandSettings allExcept(Setting<?>... omitted) {
    Set<Setting<?>> listed = new HashSet<>(Setting.values());
    listed.removeAll(Set.of(omitted));
    return new CommandSettings(listed);
  }

  /// Adds the flags of the store `etcd`, for a command that can fill it.
  CommandSettings withEtcdStore() {
    Set<Setting<?>> all = new HashSet<>(listed);
    all.addAll(Setting.ETCD_STORE.all());
    return new CommandSettings(all);
  }

  boolean lists(Setting<?> setting) {
    return listed.contains(setting);
  }

  /// Whether the settings are too many for one screen, so that `--help` shows only the common ones.
  boolean isLong() {
    return listed.size() > MAX_ON_ONE_SCREEN;
  }
}
