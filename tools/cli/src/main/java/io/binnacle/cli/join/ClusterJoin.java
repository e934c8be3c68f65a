package io.binnacle.cli.join;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.join.JoinHandler;
import io.binnacle.cluster.join.TextMaps;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.VersionHint;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.CaDiscovery;
import io.binnacle.tls.CaHash;
import io.binnacle.tls.SharedPkiFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes a server a member of a cluster at its first start.
///
/// The response of the member that accepted this server is kept in a file. If this server stops
/// before it has received the cluster's data, it reads the members from that file at its next
/// start, because its token may have expired by then.
public final class ClusterJoin {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);

  private static final String FILE = "entrance.json";
  private static final String KEY_FILE = "join.key";

  /// The files of a data directory that belong to a join.
  public static final List<String> FILES = List.of(FILE, KEY_FILE);

  private static final String REMEDY = "; delete it if this server has finished joining";

  private static final int KEY_BYTES = 32;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final int MAX_ATTEMPTS = 30;

  private final Path data;
  private final RandomGenerator random;

  /// @param data the data directory
  /// @param random a cryptographically strong source
  public ClusterJoin(Path data, RandomGenerator random) {
    this.data = data;
    this.random = random;
  }

  /// The server that wants to join.
  ///
  /// @param learner whether it stays a learner
  /// @param storeOnly whether it runs without the Kubernetes API
  public record Applicant(
      String token, String name, String peerAddress, boolean learner, boolean storeOnly) {
    /// Without the token, which must not be logged.
    @Override
    public String toString() {
      return "Applicant[" + name + " at " + peerAddress + "]";
    }
  }

  /// Whether a cluster has accepted the server of a data directory, whose store may still be empty.
  public static boolean hasRecord(Path data) {
    return Files.exists(data.resolve(FILE));
  }

  /// Returns how this server became a member: by joining, if there is a record of that, or by
  /// starting the cluster.
  public Entrance recordedEntrance() throws StartException {
    Optional<ObjectValue> saved = readRecord();
    if (saved.isEmpty()) {
      return new Entrance.Init();
    }
    return entrance(saved.get(), saved.get().flag("learner"));
  }

  Optional<ObjectValue> readRecord() throws StartException {
    Path file = data.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      if (JsonReader.read(Files.readAllBytes(file)) instanceof ObjectValue saved) {
        return Optional.of(saved);
      }
      throw CommandErrors.failure(file + ": is not a valid join record" + REMEDY);
    } catch (MalformedException e) {
      throw CommandErrors.failure(file + ": cannot be read: " + e.getMessage() + REMEDY, e);
    } catch (IOException e) {
      throw CommandErrors.fileFailure(file + ": cannot be read", e);
    }
  }

  /// Joins the cluster of a server with the expected CA: stores the files that all servers share,
  /// and returns the members. If the cluster rejects the token but has accepted this server before,
  /// returns the members from the earlier response.
  ///
  /// @param caHash the hash of the expected CA
  /// @return empty if this server was stopped while it waited for the cluster
  /// @throws SpiException when the cluster has another CA, rejects this server or stays unavailable
  public Optional<Entrance> join(
      JoinTarget target, String caHash, Applicant applicant, RetryPause pause)
      throws SpiException, InterruptedException {
    String ca = CaDiscovery.fetchCa(target.host(), target.port(), caHash, TIMEOUT);
    String serverKey = serverKey();
    ApiResponse response = sendRequest(target, ca, applicant, serverKey);
    for (int attempts = 1; attempts < MAX_ATTEMPTS && isUnavailable(response); attempts++) {
      LOG.atWarn().addKeyValue("cause", response.message()).log("cannot join yet; retrying");
      if (pause.isStopped(RETRY_INTERVAL)) {
        return Optional.empty();
      }
      response = sendRequest(target, ca, applicant, serverKey);
    }
    if (refusesToken(response) && wasAccepted(caHash)) {
      return Optional.of(recordedEntrance());
    }
    return Optional.of(store(requireAccepted(response, target), target, caHash, applicant));
  }

  /// Checks and stores the response of the member that has accepted this server.
  private Entrance store(
      ObjectValue responseBody, JoinTarget target, String caHash, Applicant applicant)
      throws SpiException {
    Map<String, String> files = TextMaps.read(responseBody, "files");
    if (!CaHash.ofAll(files.getOrDefault("pki/ca.crt", "")).contains(caHash)) {
      throw CommandErrors.failure(
          "--join: "
              + target.url()
              + " returned a CA that differs from the one in its TLS handshake");
    }
    Entrance.Join entrance = entrance(responseBody, applicant.learner());
    SharedPkiFiles.write(data.resolve("pki"), files);
    VersionHint.update(data, VersionRecord.ofFeatures(responseBody.texts("features")));
    saveRecord(
        ObjectValue.builder()
            .put("cluster", entrance.cluster())
            .put("members", responseBody.object("members").orElse(ObjectValue.empty()))
            .put("learner", applicant.learner())
            .build());
    return entrance;
  }

  /// Returns a random key that only this server has. With it, the cluster accepts a token that this
  /// server has used before, in case the first attempt failed halfway.
  private String serverKey() throws StartException {
    Path file = data.resolve(KEY_FILE);
    try {
      if (Files.exists(file)) {
        return Files.readString(file, StandardCharsets.US_ASCII).strip();
      }
      byte[] key = new byte[KEY_BYTES];
      random.nextBytes(key);
      DurableDirectory.make(data, ReadAccess.OWNER);
      DurableFile.write(file, ReadAccess.OWNER, HexFormat.of().formatHex(key));
      return HexFormat.of().formatHex(key);
    } catch (IOException e) {
      throw CommandErrors.fileFailure(file + ": cannot be read or written", e);
    }
  }

  /// Whether the cluster is busy with other joins or has no leader, as during an election.
  private static boolean isUnavailable(ApiResponse response) {
    return response.status() == 429 || response.status() == 503;
  }

  private static boolean refusesToken(ApiResponse response) {
    return response.status() == 401 || response.status() == 403;
  }

  /// Returns whether a member of the cluster with this CA has accepted this server.
  private boolean wasAccepted(String caHash) throws SpiException {
    Path ca = data.resolve("pki").resolve("ca.crt");
    try {
      return Files.exists(data.resolve(FILE))
          && CaHash.ofAll(Files.readString(ca, StandardCharsets.ISO_8859_1)).contains(caHash);
    } catch (IOException e) {
      throw CommandErrors.fileFailure(ca + ": cannot be read", e);
    }
  }

  private static ApiResponse sendRequest(
      JoinTarget target, String ca, Applicant applicant, String serverKey) throws SpiException {
    try (ApiClient client = ApiClient.withoutCredentials(target.url(), ca)) {
      return client.post(
          JoinHandler.PATH,
          ObjectValue.builder()
              .put("token", applicant.token())
              .put("name", applicant.name())
              .put("peerAddress", applicant.peerAddress())
              .put("nodeKey", serverKey)
              .put("storeOnly", applicant.storeOnly())
              .put("features", TextLists.sorted(ThisRelease.get().features()))
              .build());
    } catch (ClientException e) {
      throw CommandErrors.failure("--join: " + e.getMessage(), e);
    }
  }

  /// Returns the response of a member that accepts this server.
  private static ObjectValue requireAccepted(ApiResponse response, JoinTarget target)
      throws StartException {
    if (refusesToken(response)) {
      throw CommandErrors.failure(
          "--token: "
              + target.url()
              + " rejected the token; see its log. The token may have expired or be"
              + " from another release: create a new one with \"binnacle member token\"");
    }
    try {
      return response.object();
    } catch (ClientException e) {
      throw CommandErrors.failure("--join: " + e.getMessage(), e);
    }
  }

  private static Entrance.Join entrance(ObjectValue responseBody, boolean learner)
      throws StartException {
    Map<String, String> members = TextMaps.read(responseBody, "members");
    String cluster = responseBody.text("cluster").orElse("");
    // The list of members is empty if the servers share a store.
    if (cluster.isEmpty() || responseBody.object("members").isEmpty()) {
      throw CommandErrors.failure("--join: the response contains no cluster ID or no members");
    }
    return new Entrance.Join(cluster, members, learner);
  }

  void saveRecord(ObjectValue entrance) throws StartException {
    Path file = data.resolve(FILE);
    try {
      DurableFile.write(file, ReadAccess.OWNER, JsonWriter.text(entrance));
    } catch (IOException e) {
      throw CommandErrors.fileFailure(file + ": cannot be written", e);
    }
  }
}
