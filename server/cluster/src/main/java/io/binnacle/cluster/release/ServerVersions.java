package io.binnacle.cluster.release;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.json.Json;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The Kubernetes version and the plugins of each server of a store. A server registers them before
/// it serves an object. The entry outlives the server, because a server that seems to be down may
/// only be cut off. Thread-safe.
public final class ServerVersions {
  private static final String PREFIX = "/binnacle/kubernetes-servers/";
  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(1);

  private final StorageBackend storage;
  private final String self;
  private final KubernetesRelease served;
  private final Map<String, PluginBuild> plugins;
  private volatile boolean isRegistered;

  /// A server's entry.
  ///
  /// @param store the ID of the store in which the server wrote it
  private record Registration(
      String store,
      Optional<String> version,
      ObjectValue notes,
      Optional<Map<String, PluginBuild>> plugins) {}

  /// A server of the store.
  ///
  /// @param version as `1.37`; empty if it has registered none
  /// @param isRunning false if it is down or unreachable
  /// @param notes what it has added with [#annotate]
  /// @param plugins those in its plugin folder, by name
  public record Server(
      String name,
      Optional<String> version,
      boolean isRunning,
      ObjectValue notes,
      Map<String, PluginBuild> plugins) {
    /// Whether it is known to serve this version, or else nothing.
    public boolean serves(KubernetesRelease release) {
      return version.equals(Optional.of(release.toString()));
    }
  }

  /// @param self the name of this server
  /// @param served the version that this server serves
  public ServerVersions(
      StorageBackend storage,
      String self,
      KubernetesRelease served,
      Map<String, PluginBuild> plugins) {
    this.plugins = HashTables.copyOf(plugins);
    this.storage = storage;
    this.self = self;
    this.served = served;
  }

  public String self() {
    return self;
  }

  public KubernetesRelease served() {
    return served;
  }

  /// Whether other servers can use the store too. If not, nothing is ever registered.
  public boolean mayHaveOthers() {
    return storage.leadership().isPresent();
  }

  /// Whether the store is replicated among the servers, so that each has its own copy.
  public boolean areMembers() {
    return storage.membership().isPresent();
  }

  /// Registers this server's version, unless that is the stored one. Does nothing after it has
  /// succeeded once.
  ///
  /// @return whether it has written to the store
  public boolean register() throws StorageException {
    boolean isNeeded =
        !isRegistered
            && mayHaveOthers()
            && registered().stream()
                .noneMatch(
                    server ->
                        server.name().equals(self)
                            && server.serves(served)
                            && server.plugins().equals(plugins));
    if (isNeeded) {
      annotate(ObjectValue.empty());
    }
    isRegistered = true;
    return isNeeded;
  }

  /// Replaces the notes in this server's entry.
  public void annotate(ObjectValue notes) throws StorageException {
    Registration entry =
        new Registration(
            storeId(),
            Optional.of(served.toString()),
            notes,
            Optional.of(plugins).filter(some -> !some.isEmpty()));
    commit(new Change.Put(key(self), Bytes.wrap(Json.write(entry)), 0), Deadline.usual());
  }

  /// Deletes the entry of this server when it has stopped serving, since a server of a shared store
  /// may never return under its name. The entry of a member stays.
  public void leave() throws StorageException {
    if (mayHaveOthers() && !areMembers()) {
      commit(new Change.Delete(key(self)), Deadline.after(LEAVE_TIMEOUT));
    }
  }

  /// Returns, by name, the members of a replicated store, or the servers of a shared store that are
  /// running or have not left. Needs a quorum.
  public List<Server> all() throws StorageException {
    Map<String, Server> registered = new TreeMap<>();
    registered().forEach(server -> registered.put(server.name(), server));
    Map<String, Server> servers = new TreeMap<>();
    Map<String, Boolean> running = new HashMap<>();
    if (storage.membership().isPresent()) {
      storage.membership().get().members().forEach(m -> running.put(m.id(), m.reachable()));
    } else if (mayHaveOthers()) {
      servers.putAll(registered);
      storage.leadership().ifPresent(all -> all.servers().forEach(name -> running.put(name, true)));
      if (running.isEmpty()) {
        throw new StorageException(
            StorageException.Code.NO_LEADER, "the store cannot list its servers right now");
      }
    }
    running.forEach(
        (name, isRunning) -> {
          Optional<Server> known = Optional.ofNullable(registered.get(name));
          ObjectValue notes = known.map(Server::notes).orElse(ObjectValue.empty());
          servers.put(
              name,
              new Server(
                  name,
                  known.flatMap(Server::version),
                  isRunning,
                  notes,
                  known.map(Server::plugins).orElse(Map.of())));
        });
    servers.put(
        self,
        new Server(
            self,
            Optional.of(served.toString()),
            /* isRunning= */ true,
            ObjectValue.empty(),
            plugins));
    return List.copyOf(servers.values());
  }

  private String recorded() throws StorageException {
    return VersionRecord.read(storage.store()).orElse(VersionRecord.UNRECORDED.toString());
  }

  /// Whether this server, and each running one that has registered, serves the recorded version.
  /// Needs a quorum.
  public boolean areSettled() throws StorageException {
    String recorded = recorded();
    return all().stream()
        .filter(Server::isRunning)
        .allMatch(server -> server.version().orElse(recorded).equals(recorded));
  }

  /// Returns the entries, as servers that are not running. Omits those that a restored backup has
  /// brought from another store.
  private List<Server> registered() throws StorageException {
    if (!mayHaveOthers()) {
      return List.of();
    }
    List<Server> servers = new ArrayList<>();
    KeyRange range = KeyRange.prefix(Bytes.utf8(PREFIX));
    for (Entry entry : storage.store().list(range, ListOptions.latest()).entries()) {
      Registration stored =
          Json.readStored(JsonReader.readStored(entry.value().unsafeArray()), Registration.class);
      if (stored.store().equals(storeId())) {
        servers.add(
            new Server(
                entry.key().utf8().substring(PREFIX.length()),
                stored.version(),
                /* isRunning= */ false,
                stored.notes(),
                stored.plugins().orElse(Map.of())));
      }
    }
    return servers;
  }

  private String storeId() {
    return storage.leadership().map(Leadership::cluster).orElse("");
  }

  private void commit(Change change, Deadline deadline) throws StorageException {
    storage.store().commit(new Commit(List.of(), List.of(change), deadline));
  }

  static Bytes key(String server) {
    return Bytes.utf8(PREFIX + server);
  }
}
