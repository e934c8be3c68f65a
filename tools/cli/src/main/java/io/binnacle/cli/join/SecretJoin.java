package io.binnacle.cli.join;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.join.FormationEndpoint;
import io.binnacle.cluster.join.FormationRequest;
import io.binnacle.cluster.join.ListedServer;
import io.binnacle.cluster.join.TextMaps;
import io.binnacle.cluster.keys.KeyDirectory;
import io.binnacle.cluster.keys.KeyFiles;
import io.binnacle.cluster.keys.KeyProblem;
import io.binnacle.httpserver.HttpServer;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.ServerList;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.FounderId;
import io.binnacle.tls.PeerSettings;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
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
    var _ = configuration.get(Setting.SERVERS);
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
    Formation formation =
        new Formation(
            ServerList.read(configuration),
            self,
            configuration.isTrue(Setting.STORE_ONLY),
            new Formation.Founding(
                Setting.ENCRYPTION
                    .read(configuration, /* createsCluster= */ true)
                    .encryptsSecrets(),
                EarlierBackups.objection(configuration, data).isPresent()),
            data,
            clock);
    FormationEndpoint endpoint =
        new FormationEndpoint(self.name(), secretFile(), _ -> formation.respond());
    HostAndPort address =
        new HostAndPort(
            configuration.text(Setting.BIND_ADDRESS), configuration.number(Setting.SECURE_PORT));
    try (HttpServer _ =
            WaitingServer.start(endpoint, address, Setting.TLS.policy(configuration), clock);
        FormationClient client = new FormationClient(secretFile())) {
      Optional<PeerSettings> entered = formation.step(client);
      while (entered.isEmpty() && !pause.isStopped(RETRY_INTERVAL)) {
        entered = formation.step(client);
      }
      return entered;
    }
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
    try (FormationClient client = new FormationClient(secretFile())) {
      for (Map.Entry<ListedServer, ObjectValue> response : client.ask(others, request).entrySet()) {
        Map<String, String> files = TextMaps.read(response.getValue(), "files");
        KeyFiles theirs =
            KeyFiles.of(
                data.resolve("pki"),
                name -> Optional.ofNullable(files.get("pki/" + name)).map(Bytes::utf8));
        if (!files.isEmpty()
            && keys.restoreFrom(theirs, response.getKey().name(), clock.instant())) {
          return;
        }
      }
    }
    throw CommandErrors.failure(
        KeyProblem.messages(problems)
            + "; no other server of this cluster has sent the keys, so start one, or "
            + KeyProblem.remedy(problems));
  }

  private Path secretFile() {
    return configuration.path(Setting.CLUSTER_SECRET_FILE).orElseThrow();
  }
}
