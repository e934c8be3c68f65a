package io.binnacle.cli.join;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.formation.ClusterSide;
import io.binnacle.cluster.formation.ThisServer;
import io.binnacle.cluster.join.FormationEndpoint;
import io.binnacle.cluster.join.FormationRequest;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.cluster.join.TextMaps;
import io.binnacle.cluster.keys.KeyDirectory;
import io.binnacle.cluster.keys.KeyFiles;
import io.binnacle.cluster.keys.KeyProblem;
import io.binnacle.httpserver.HttpServer;
import io.binnacle.server.formation.FormationClient;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ServerList;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.ServerSettings;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.FounderId;
import io.binnacle.tls.PeerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The steps of startup that use `--servers` and the cluster secret.
public final class SecretJoin {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final Configuration configuration;
  private final Path data;
  private final Clock clock;

  /// @param data the data directory, which the caller has locked
  public SecretJoin(Configuration configuration, Path data, Clock clock) {
    this.configuration = configuration;
    this.data = data;
    this.clock = clock;
  }

  /// Checks that the settings are complete, and that this server is in the list.
  public static void check(Configuration configuration) throws SpiException {
    List<Setting<?>> byToken =
        List.of(Setting.INIT, Setting.JOIN, Setting.TOKEN, Setting.CA_HASH, Setting.LEARNER);
    configuration.rejectChanged(byToken, "cannot be combined with --servers");
    configuration.get(Setting.SERVERS);
    List<String> names = ServerList.read(configuration).stream().map(ListedServer::name).toList();
    if (!names.contains(configuration.text(Setting.NAME))) {
      throw configuration.error(
          Setting.SERVERS,
          "cannot tell which item is this server; set --name to one of "
              + String.join(", ", names));
    }
    if (!configuration.text(Setting.STORE).equals(Setting.STORE.defaultValue())) {
      throw configuration.error(
          Setting.SERVERS,
          "requires the store " + Setting.STORE.defaultValue() + "; use --init and --join");
    }
  }

  /// Returns the settings of a server that is a member already.
  public static PeerSettings recorded(Path data, PeerSettings self) throws SpiException {
    return new FormationRecord(data, new ClusterJoin(data, new SecureRandom())).apply(self);
  }

  /// Waits until a server without a store has a cluster.
  ///
  /// @return the settings with which its store starts; empty if it was stopped before
  public Optional<PeerSettings> enter(PeerSettings self, RetryPause pause)
      throws SpiException, InterruptedException {
    PeerSettings recorded = recorded(data, self);
    if (FounderId.read(data.resolve("pki"), self.name())
        .filter(recorded.founders()::containsValue)
        .isPresent()) {
      // It was stopped before its store started.
      return Optional.of(recorded);
    }
    FormationClient client = new FormationClient(secretFile());
    try (PeerPortListener peerPort = new PeerPortListener(self.listen());
        WaitReason waitsFor = new WaitReason(data, "this server has no data yet")) {
      Formation formation =
          new Formation(
              thisServer(self),
              self,
              configuration.isTrue(Setting.STORE_ONLY),
              new Formation.Founding(
                  Setting.ENCRYPTION
                      .read(configuration, /* createsCluster= */ true)
                      .encryptsSecrets(),
                  EarlierBackups.objection(configuration, data).isPresent(),
                  peerPort::caller),
              data,
              waitsFor,
              clock,
              System::nanoTime);
      FormationEndpoint endpoint =
          new FormationEndpoint(self.name(), secretFile(), formation::respond);
      try (HttpServer _ = WaitingServer.start(Optional.of(endpoint), configuration, clock)) {
        Optional<PeerSettings> entered = formation.step(client);
        while (entered.isEmpty() && !pause.isStopped(RETRY_INTERVAL)) {
          entered = formation.step(client);
        }
        return entered;
      }
    }
  }

  private ThisServer thisServer(PeerSettings self) throws SpiException {
    return ServerSettings.formation(configuration)
        .orElseThrow()
        .thisServer(self, configuration.number(Setting.SECURE_PORT), OfflineStore.directory(data));
  }

  /// Gets the keys that a member has lost from another one.
  ///
  /// @throws SpiException naming the files, if no server has them now
  public void restoreKeys(KeyDirectory keys, PeerSettings self)
      throws SpiException, InterruptedException {
    List<KeyProblem> problems = keys.problems(OfflineStore.exists(data));
    if (problems.isEmpty()) {
      return;
    }
    List<ListedServer> others =
        ServerList.read(configuration).stream()
            .filter(server -> !server.name().equals(self.name()))
            .toList();
    ObjectValue request =
        Formation.request(FormationRequest.KEYS, self, configuration.isTrue(Setting.STORE_ONLY));
    for (Map.Entry<ListedServer, ObjectValue> response :
        new FormationClient(secretFile()).ask(others, request).entrySet()) {
      Map<String, String> files = TextMaps.read(response.getValue(), "files");
      KeyFiles theirs =
          KeyFiles.of(
              data.resolve("pki"),
              name -> Optional.ofNullable(files.get("pki/" + name)).map(Bytes::utf8));
      if (!files.isEmpty() && keys.restoreFrom(theirs, response.getKey().name(), clock.instant())) {
        return;
      }
    }
    throw CommandErrors.failure(
        KeyProblem.messages(problems)
            + "; no other server of this cluster has sent the keys, so start one, or "
            + KeyProblem.remedy(problems));
  }

  /// Returns when the cluster replaced the member of this data directory, if it has and tells.
  public Optional<Instant> replacementTime(PeerSettings self)
      throws SpiException, InterruptedException {
    if (!Files.exists(OfflineStore.directory(data).resolve("removed"))) {
      return Optional.empty();
    }
    ThisServer server = thisServer(self);
    return ClusterSide.of(
            new FormationClient(secretFile())
                .states(server.servers(), server.asCaller("", List.of())))
        .stream()
        .flatMap(side -> side.cluster().replacementTime(self.name()).stream())
        .findFirst();
  }

  private Path secretFile() {
    return configuration.path(Setting.CLUSTER_SECRET_FILE).orElseThrow();
  }
}
