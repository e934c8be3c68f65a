package io.binnacle.settings.server;

import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.server.options.AdvertisedAddress;
import io.binnacle.server.options.FormationOptions;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.HiddenPasswords;
import io.binnacle.settings.ServerList;
import io.binnacle.settings.Setting;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.PeerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Reads all options of a server from the configuration.
public final class ServerSettings {
  /// The settings that show that a configuration is for a member of a cluster.
  private static final List<Setting<?>> CLUSTER_SETTINGS =
      List.of(
          Setting.NAME,
          Setting.SERVERS,
          Setting.INIT,
          Setting.JOIN,
          Setting.TOKEN,
          Setting.CA_HASH);

  private ServerSettings() {}

  /// @param data the data directory
  /// @param peers the settings for the network between members; empty for a server that runs alone
  /// @throws SpiException naming the setting that does not fit, or the file that cannot be read
  public static ServerOptions of(
      Configuration configuration,
      Path data,
      Optional<PeerSettings> peers,
      EnabledExtensions extensions,
      PluginRegistry plugins)
      throws SpiException {
    return of(configuration, data, peers, extensions, plugins, manifests(configuration));
  }

  /// Does the same with manifests that have been read already.
  public static ServerOptions of(
      Configuration configuration,
      Path data,
      Optional<PeerSettings> peers,
      EnabledExtensions extensions,
      PluginRegistry plugins,
      StartupManifests manifests)
      throws SpiException {
    ExpectedVersion.Choice kubernetes = ExpectedVersion.choose(configuration, manifests);
    return new ServerOptions(
        data,
        configuration.isTrue(Setting.EPHEMERAL),
        configuration.text(Setting.BIND_ADDRESS),
        configuration.number(Setting.SECURE_PORT),
        configuration.text(Setting.ADVERTISE_ADDRESS),
        RealNodeSettings.certificateNames(configuration),
        peers,
        configuration.text(Setting.SERVICE_CLUSTER_IP_RANGE),
        Setting.SERVICE_ACCOUNTS.read(configuration),
        Setting.TLS.certificates(configuration),
        Setting.KUBELETS.read(configuration),
        extensions.storage(),
        extensions.authenticators(),
        extensions.authorizers(),
        Setting.AUTHORIZATION.file(configuration),
        extensions.withDefaultsOf(plugins, configuration).admission(),
        ControllerSettings.of(configuration, plugins),
        Setting.FLOW_CONTROL.read(configuration),
        MaintenanceSettings.of(configuration, data, peers.isPresent()),
        Setting.ENCRYPTION.read(configuration, createsCluster(peers, data)),
        Setting.AUDIT.read(configuration),
        configuration.path(Setting.TRACING_CONFIG_FILE),
        EtcdSettings.of(configuration),
        kubernetes.manifests(),
        ResourceSettings.of(configuration, plugins.names(ExtensionPoint.APIS)),
        Setting.TLS.policy(configuration),
        Setting.CONNECTIONS.read(configuration, extensions.storage()),
        Setting.SHUTDOWN.read(configuration),
        peers.isPresent() ? formation(configuration) : Optional.empty(),
        shownFlags(configuration),
        KubernetesSettings.of(configuration),
        kubernetes.api());
  }

  /// Returns empty without a cluster secret.
  public static Optional<FormationOptions> formation(Configuration configuration)
      throws SpiException {
    List<ListedServer> servers = ServerList.read(configuration);
    return configuration
        .path(Setting.CLUSTER_SECRET_FILE)
        .map(secret -> new FormationOptions(secret, servers));
  }

  private static boolean createsCluster(Optional<PeerSettings> peers, Path data)
      throws SpiException {
    return peers.filter(self -> self.entrance() instanceof Entrance.Init).isPresent()
        && !OfflineStore.exists(data);
  }

  private static Map<String, String> shownFlags(Configuration configuration) {
    return Setting.values().stream()
        .collect(
            Collectors.toMap(
                setting -> setting.flag().substring(2),
                setting -> HiddenPasswords.in(setting, configuration.text(setting))));
  }

  /// Checks that the settings fit each other and this machine.
  public static void check(Configuration configuration, Consumer<String> warnings)
      throws SpiException {
    EtcdSettings.check(configuration);
    Setting.AUDIT.check(configuration);
    KubernetesSettings.check(configuration, warnings);
    RealNodeSettings.check(configuration).forEach(warnings);
    BindAddressCheck.run(configuration);
    AdvertisedAddressCheck.run(configuration).ifPresent(warnings);
  }

  /// Reads and checks the files of `--manifests`.
  public static StartupManifests manifests(Configuration configuration) throws SpiException {
    List<Path> paths = configuration.paths(Setting.MANIFESTS);
    // Without manifests, startup need not wait here until another thread has loaded the kinds.
    if (paths.isEmpty()) {
      return StartupManifests.NONE;
    }
    StartupManifests read = StartupManifests.readUnchecked(paths);
    String namespace = configuration.text(Setting.MANIFESTS_NAMESPACE);
    return ExpectedVersion.choose(
            configuration, namespace.isEmpty() ? read : read.installedIn(namespace))
        .manifests();
  }

  public static AdvertisedAddress advertisedAddress(Configuration configuration) {
    return AdvertisedAddress.of(
        configuration.text(Setting.BIND_ADDRESS),
        configuration.text(Setting.ADVERTISE_ADDRESS),
        primaryFamily(configuration));
  }

  /// Returns the IP family of the Service `kubernetes`.
  static IpFamily primaryFamily(Configuration configuration) {
    return IpFamily.ofFirstRange(configuration.text(Setting.SERVICE_CLUSTER_IP_RANGE));
  }

  /// Whether the configuration is for a member of a cluster.
  public static boolean isMember(Configuration configuration) {
    return CLUSTER_SETTINGS.stream()
        .anyMatch(setting -> !configuration.text(setting).equals(setting.defaultValue()));
  }
}
