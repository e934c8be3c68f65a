package io.binnacle.cli.command.server;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.TargetServer;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.join.SecretJoin;
import io.binnacle.kernel.plugin.PluginProblem;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.FreePortCheck;
import io.binnacle.settings.server.ServerSettings;
import io.binnacle.settings.server.SettingsRecorder;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.PeerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one server until it is stopped.
final class ServerRun {
  private static final Logger LOG = LoggerFactory.getLogger(ServerRun.class);

  private final ServerStarter starter;
  private final CommandCall call;
  private final EnabledExtensions extensions;
  private final Mode mode;
  private final boolean isMember;

  enum Mode {
    /// A server without peers.
    SINGLE,
    MEMBER,
    /// A member that creates its cluster, and stops when it is ready.
    INIT
  }

  ServerRun(ServerStarter starter, CommandCall call, EnabledExtensions extensions, Mode mode) {
    this.starter = starter;
    this.call = call;
    this.extensions = extensions;
    this.mode = mode;
    this.isMember = mode != Mode.SINGLE;
  }

  /// Starts a server, prints the ready line, and waits until it stops.
  ///
  /// @return the exit status
  int run() throws SpiException, InterruptedException {
    try (Shutdown shutdown = Shutdown.onSignal()) {
      return run(shutdown);
    }
  }

  int run(Shutdown shutdown) throws SpiException, InterruptedException {
    Configuration configuration = call.configuration();
    try (PluginRegistry plugins = call.loadPlugins()) {
      plugins.checkPlugins();
      for (PluginProblem problem : plugins.problems()) {
        LOG.atWarn()
            .addKeyValue("source", problem.source())
            .addKeyValue("problem", problem.message())
            .log("plugin not loaded");
      }
      if (Setting.AUTHENTICATION.overrulesAnonymous(configuration)) {
        LOG.atWarn()
            .log(
                "anonymous requests are rejected because the AlwaysAllow authorizer is enabled; use"
                    + " another authorizer, or set --anonymous-auth=false");
      }
      EnabledExtensions.checkSections(configuration, plugins);
      extensions.check(plugins);
      ServerSettings.check(configuration, call::warn);
      if (isMember) {
        ServerCommand.checkStore(configuration, extensions.storage(), plugins);
      }
      StartupManifests manifests = ServerSettings.manifests(configuration);
      for (String warning : manifests.warnings()) {
        LOG.atWarn()
            .addKeyValue("warning", warning)
            .log("manifests read with a warning; check the files of --manifests");
      }
      // Other stores have no traffic between members.
      boolean isRaft = configuration.text(Setting.STORE).equals(Setting.STORE.defaultValue());
      FreePortCheck.run(configuration, isMember && isRaft);
      return serve(plugins, manifests, shutdown);
    }
  }

  private int serve(PluginRegistry plugins, StartupManifests manifests, Shutdown shutdown)
      throws SpiException, InterruptedException {
    Configuration configuration = call.configuration();
    boolean ephemeral = configuration.isTrue(Setting.EPHEMERAL);
    DataDirectory directory =
        DataDirectory.open(
            directory(configuration), ephemeral, configuration.sourceOf(Setting.DATA_DIR));
    try (directory) {
      directory.recordStore(extensions.storage().name(), configuration.sourceOf(Setting.STORE));
      directory.recordSort(configuration.isTrue(Setting.STORE_ONLY));
      boolean mayCreate = mode == Mode.INIT || configuration.isTrue(Setting.INIT);
      Optional<PeerSettings> peers =
          isMember
              ? ServerCommand.enterCluster(call, directory.path(), mayCreate, shutdown::awaitSignal)
              : Optional.empty();
      if (isMember && peers.isEmpty()) {
        return ExitStatus.CLEAN;
      }
      ServerOptions options =
          ServerSettings.of(configuration, directory.path(), peers, extensions, plugins, manifests);
      if (isMember && configuration.isSet(Setting.SERVERS)) {
        new SecretJoin(configuration, directory.path(), call.clock())
            .restoreKeys(options.sharedKeys(), peers.orElseThrow());
      }
      SettingsRecorder.record(configuration, plugins, directory.path());
      try {
        return start(options, plugins, shutdown);
      } catch (SpiException e) {
        if (isMember && configuration.isSet(Setting.SERVERS)) {
          logReplacement(options);
        }
        throw e;
      }
    } catch (IOException e) {
      throw CommandErrors.failure(directory.path() + ": cannot release the lock: " + e, e);
    }
  }

  private int start(ServerOptions options, PluginRegistry plugins, Shutdown shutdown)
      throws SpiException, InterruptedException {
    BinnacleServer server = starter.start(options, plugins);
    shutdown.setServer(server);
    if (!server.awaitReady()) {
      return awaitStop(server);
    }
    if (mode == Mode.INIT) {
      return finishInit(server, options);
    }
    starter.onReady(server);
    call.print(String.join(System.lineSeparator(), readyLines(server, options)));
    if (options.peers().isEmpty() && !options.isStoreOnly()) {
      ReadyNotes.print(call, options);
    }
    return awaitStop(server);
  }

  private void logReplacement(ServerOptions options) throws SpiException, InterruptedException {
    new SecretJoin(call.configuration(), options.dataDirectory(), call.clock())
        .replacementTime(options.peers().orElseThrow())
        .ifPresent(
            time ->
                LOG.atError()
                    .addKeyValue("since", time)
                    .log(
                        "a server of this name that started without data has replaced this member"));
  }

  private int finishInit(BinnacleServer server, ServerOptions options)
      throws SpiException, InterruptedException {
    server.close();
    int status = awaitStop(server);
    call.print(
        options.dataDirectory() + ": created the cluster; start it with \"binnacle server\"");
    options
        .maintenance()
        .backupKey()
        .ifPresent(
            key -> call.print("keep a copy of the backup key outside the cluster: " + key.file()));
    return status;
  }

  /// @throws SpiException after a fatal error, whose reason then becomes the last line of output
  private static int awaitStop(BinnacleServer server) throws SpiException, InterruptedException {
    if (server.awaitStop()) {
      return ExitStatus.CLEAN;
    }
    throw new SpiException(
        ErrorKind.UNAVAILABLE,
        "FATAL",
        "the server stopped: " + server.failure().orElse("see the log for the cause"));
  }

  private static List<String> readyLines(BinnacleServer server, ServerOptions options) {
    List<String> lines = new ArrayList<>();
    if (!options.isStoreOnly()) {
      Path kubeconfig = options.dataDirectory().resolve(TargetServer.ADMIN_KUBECONFIG);
      lines.add("binnacle is ready at " + server.address() + " (kubeconfig: " + kubeconfig + ")");
    }
    server
        .endpointAddresses()
        .forEach((protocol, url) -> lines.add("binnacle serves " + protocol + " at " + url));
    return lines;
  }

  private static Path directory(Configuration configuration) throws StartException {
    return needsTemporaryDirectory(configuration)
        ? createTemporaryDirectory()
        : configuration.dataDirectory();
  }

  static boolean needsTemporaryDirectory(Configuration configuration) {
    return configuration.isTrue(Setting.EPHEMERAL) && !configuration.isSet(Setting.DATA_DIR);
  }

  static Path createTemporaryDirectory() throws StartException {
    try {
      return Files.createTempDirectory("binnacle-");
    } catch (IOException e) {
      throw CommandErrors.fileFailure("--ephemeral: cannot create a temporary directory", e);
    }
  }
}
