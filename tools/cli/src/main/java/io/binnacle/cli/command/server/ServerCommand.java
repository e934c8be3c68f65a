package io.binnacle.cli.command.server;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.join.ClusterJoin;
import io.binnacle.cli.join.EarlierBackups;
import io.binnacle.cli.join.JoinTarget;
import io.binnacle.cli.join.PeerPortListener;
import io.binnacle.cli.join.RestoredServerWait;
import io.binnacle.cli.join.RetryPause;
import io.binnacle.cli.join.SecretJoin;
import io.binnacle.cluster.join.ClusterSecret;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.options.AdvertisedAddress;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.EtcdSettings;
import io.binnacle.settings.server.ServerSettings;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.PeerSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one member of a cluster.
public final class ServerCommand {
  private static final Logger LOG = LoggerFactory.getLogger(ServerCommand.class);

  /// The settings that only a server that joins may have.
  private static final List<Setting<?>> JOIN_SETTINGS =
      List.of(Setting.TOKEN, Setting.CA_HASH, Setting.LEARNER);

  private ServerCommand() {}

  public static int run(CommandCall call, ServerStarter starter)
      throws SpiException, InterruptedException {
    try (Shutdown shutdown = Shutdown.onSignal()) {
      if (call.configuration().isSet(Setting.NAME)
          || !call.configuration().isSet(Setting.SERVERS)) {
        // An error is reported at once, not after the wait.
        checkSettings(call.configuration());
      }
      Optional<Configuration> online = NetworkWait.run(call.configuration(), shutdown::awaitSignal);
      if (online.isEmpty()) {
        return ExitStatus.CLEAN;
      }
      checkSettings(online.get());
      try {
        checkSecret(online.get());
      } catch (SpiException e) {
        // It is read again for each request, and a member needs it only to admit others.
        LOG.atWarn().addKeyValue("reason", e.getMessage()).log("cannot use the cluster secret yet");
      }
      EnabledExtensions extensions = EnabledExtensions.of(online.get());
      return new ServerRun(starter, call.with(online.get()), extensions, ServerRun.Mode.MEMBER)
          .run(shutdown);
    }
  }

  /// Creates a cluster, and stops its server again.
  public static int init(CommandCall call, ServerStarter starter)
      throws SpiException, InterruptedException {
    Configuration configuration = call.configuration();
    configuration.rejectChanged(
        List.of(Setting.SERVERS, Setting.JOIN),
        "the server creates or joins its cluster by itself; run \"binnacle server\" instead");
    check(configuration);
    if (DataDirectory.hasStore(configuration.dataDirectory())) {
      throw configuration.error(
          Setting.DATA_DIR,
          configuration.dataDirectory() + " already contains a cluster; run \"binnacle server\"");
    }
    return new ServerRun(starter, call, EnabledExtensions.of(configuration), ServerRun.Mode.INIT)
        .run();
  }

  /// Returns the settings of a starting member, whose data directory must be locked.
  ///
  /// @param mayCreate whether the administrator has asked for a new cluster
  /// @return empty if the server was stopped while it waited for the others
  static Optional<PeerSettings> enterCluster(
      CommandCall call, Path data, boolean mayCreate, RetryPause pause)
      throws SpiException, InterruptedException {
    Configuration configuration = call.configuration();
    PeerSettings settings = peerSettings(configuration);
    if (OfflineStore.exists(data)) {
      if (mayCreate) {
        LOG.atWarn()
            .addKeyValue("setting", configuration.sourceOf(Setting.INIT))
            .log(
                "the cluster exists; remove the setting, which would create an empty cluster if this"
                    + " machine lost its data and its backups");
      }
      // With a list, the server compares the clusters itself.
      if (!configuration.isSet(Setting.SERVERS)
          && !RestoredServerWait.run(configuration, data, settings, call.clock(), pause)) {
        return Optional.empty();
      }
      return Optional.of(SecretJoin.recorded(data, settings));
    }
    if (mayCreate) {
      Optional<String> objection = EarlierBackups.objection(configuration, data);
      if (objection.isPresent()) {
        throw CommandErrors.usage("cannot create a cluster: " + objection.get());
      }
      if (configuration.text(Setting.STORE).equals(Setting.STORE.defaultValue())) {
        Optional<String> caller = PeerPortListener.objection(settings.listen());
        if (caller.isPresent()) {
          throw CommandErrors.failure("cannot create a cluster: " + caller.get());
        }
      }
      return Optional.of(settings);
    }
    return configuration.isSet(Setting.SERVERS)
        ? new SecretJoin(configuration, data, call.clock()).enter(settings, pause)
        : joinCluster(configuration, data, settings, pause).map(settings::withEntrance);
  }

  /// Checks that the store is replicated or shared, which joining a cluster requires.
  static void checkStore(
      Configuration configuration, ExtensionChoice storage, PluginRegistry plugins)
      throws SpiException {
    Path data = configuration.dataDirectory();
    if (configuration.isSet(Setting.JOIN)
        && !OfflineStore.supportsJoining(data, storage, plugins, peerSettings(configuration))) {
      throw configuration.error(
          Setting.STORE,
          "\""
              + storage.name()
              + "\" is not replicated; --join requires a replicated or shared store");
    }
  }

  /// Checks that the settings of a server are complete and consistent.
  static void check(Configuration configuration) throws SpiException {
    checkSettings(configuration);
    checkSecret(configuration);
  }

  private static void checkSecret(Configuration configuration) throws SpiException {
    Optional<Path> secretFile = configuration.path(Setting.CLUSTER_SECRET_FILE);
    if (secretFile.isPresent()) {
      ClusterSecret.read(secretFile.get());
    }
  }

  private static void checkSettings(Configuration configuration) throws SpiException {
    if (configuration.isTrue(Setting.EPHEMERAL)) {
      throw configuration.error(
          Setting.EPHEMERAL, "not allowed: a cluster member must keep its data");
    }
    configuration.rejectChanged(
        List.of(Setting.WATCH_PLUGINS),
        "is only for \"binnacle dev\"; restart the members of a cluster one at a time");
    if (configuration.isSet(Setting.SERVERS)) {
      SecretJoin.check(configuration);
    }
    if (!configuration.isSet(Setting.NAME)) {
      throw configuration.error(
          Setting.NAME, "is required; specify this member's name in the cluster");
    }
    // Both throw if their setting is invalid.
    configuration.get(Setting.NAME);
    configuration.get(Setting.PEER_PORT);
    String bind = configuration.text(Setting.BIND_ADDRESS);
    if (AdvertisedAddress.isWildcard(bind)
        && !configuration.isSet(Setting.ADVERTISE_ADDRESS)
        && !configuration.isTrue(Setting.REAL_NODES)) {
      throw configuration.error(
          Setting.ADVERTISE_ADDRESS,
          "is required with --bind-address " + bind + ", which others cannot connect to");
    }
    peerAddresses(configuration); // Throws if an address is invalid.
    checkInitAndJoin(configuration);
  }

  private static void checkInitAndJoin(Configuration configuration) throws ConfigurationException {
    boolean joins = configuration.isSet(Setting.JOIN);
    if (joins && configuration.isTrue(Setting.INIT)) {
      throw configuration.error(Setting.JOIN, "cannot be combined with --init");
    }
    if (!joins) {
      configuration.rejectChanged(JOIN_SETTINGS, "requires --join");
      return;
    }
    for (Setting<?> required : List.of(Setting.TOKEN, Setting.CA_HASH)) {
      if (!configuration.isSet(required)) {
        throw configuration.error(required, "is required with --join");
      }
    }
    configuration.get(Setting.CA_HASH);
    parseJoinUrl(configuration); // Throws if the URL is invalid.
  }

  /// Returns `--peer-addresses` as `host:port`.
  private static List<String> peerAddresses(Configuration configuration)
      throws ConfigurationException {
    List<String> addresses = new ArrayList<>();
    for (String text : configuration.list(Setting.PEER_ADDRESSES)) {
      addresses.add(
          HostAndPort.parse(text, configuration.number(Setting.PEER_PORT))
              .map(HostAndPort::text)
              .orElseThrow(
                  () ->
                      configuration.error(
                          Setting.PEER_ADDRESSES, "\"" + text + "\" is not HOST or HOST:PORT")));
    }
    return addresses;
  }

  private static JoinTarget parseJoinUrl(Configuration configuration)
      throws ConfigurationException {
    return JoinTarget.parse(configuration.text(Setting.JOIN))
        .orElseThrow(
            () ->
                configuration.error(
                    Setting.JOIN,
                    "\"" + configuration.text(Setting.JOIN) + "\" is not https://HOST:PORT"));
  }

  /// Returns the settings for the network between members, for a server that begins a cluster. That
  /// is enough for checks. When a server starts, [#enterCluster] finds out whether it joins a
  /// cluster instead.
  public static PeerSettings peerSettings(Configuration configuration)
      throws ConfigurationException {
    String bind = configuration.text(Setting.BIND_ADDRESS);
    return new PeerSettings(
        configuration.text(Setting.NAME),
        new InetSocketAddress(bind, configuration.number(Setting.PEER_PORT)),
        ServerSettings.advertisedAddress(configuration).host(),
        new Entrance.Init(),
        peerAddresses(configuration));
  }

  /// Asks the cluster of `--join` to accept this server.
  private static Optional<Entrance> joinCluster(
      Configuration configuration, Path data, PeerSettings settings, RetryPause pause)
      throws SpiException, InterruptedException {
    if (!configuration.isSet(Setting.JOIN)) {
      throw new ConfigurationException(
          "--servers, --init or --join",
          "specify one of these flags: "
              + data
              + " contains no cluster data yet. To create the cluster as a separate step, run"
              + " \"binnacle init\" with the same settings");
    }
    EtcdSettings.requireFreePorts(configuration);
    return new ClusterJoin(data, new SecureRandom())
        .join(
            parseJoinUrl(configuration),
            configuration.text(Setting.CA_HASH),
            new ClusterJoin.Applicant(
                configuration.text(Setting.TOKEN),
                settings.name(),
                settings.advertised(),
                configuration.isTrue(Setting.LEARNER),
                configuration.isTrue(Setting.STORE_ONLY)),
            pause);
  }
}
