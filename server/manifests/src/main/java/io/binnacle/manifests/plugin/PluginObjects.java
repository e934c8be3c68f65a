package io.binnacle.manifests.plugin;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.release.PluginBuild;
import io.binnacle.cluster.release.ServerVersions;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.manifests.ManifestException;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ObjectId;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the API objects of the plugins in this server's folder installed. Thread-safe.
public final class PluginObjects {
  private static final Logger LOG = LoggerFactory.getLogger(PluginObjects.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  /// For a cause that only an administrator can remove.
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

  private static final int ATTEMPTS_AFTER_CONFLICTS = 5;
  private static final GroupVersionResource CRDS =
      new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");

  private final Cluster cluster;
  private final Map<String, State> plugins = new LinkedHashMap<>();

  /// The server that the objects go into.
  ///
  /// @param pipeline handles requests as an administrator
  public record Cluster(
      Supplier<ResourceCatalog> catalog,
      ObjectReader objects,
      Function<RawRequest, Response> pipeline,
      ServerVersions servers) {}

  /// @throws SpiException if a manifest cannot be read
  public PluginObjects(List<LoadedPlugin> loaded, Cluster cluster) throws SpiException {
    this.cluster = cluster;
    for (LoadedPlugin plugin : loaded) {
      if (!plugin.isBuiltIn()) {
        plugins.put(plugin.name(), new State(plugin));
      }
    }
  }

  /// Checks what needs no cluster.
  public static void check(List<LoadedPlugin> loaded) throws SpiException {
    for (LoadedPlugin plugin : loaded) {
      inManifestsOf(plugin);
    }
  }

  public static List<ManifestObject> inManifestsOf(LoadedPlugin plugin) throws SpiException {
    return WantedObject.inManifestsOf(plugin).stream().map(WantedObject::manifest).toList();
  }

  public boolean hasPlugins() {
    return !plugins.isEmpty();
  }

  /// Adds the objects of an extension that runs as long as the server. To be called before
  /// [#start].
  public void add(LoadedPlugin plugin, BootstrapObjects source) throws SpiException {
    stateOf(plugin).permanent.addAll(WantedObject.from(plugin, source));
  }

  /// Applies what the other servers allow now.
  ///
  /// @throws SpiException if an object is invalid and the server runs alone. A member goes on: all
  ///   members have the jar by then, and `doctor` reports the object
  public void start() throws SpiException, InterruptedException {
    for (State plugin : plugins.values()) {
      LOG.atInfo()
          .addKeyValue("plugin", plugin.loaded.name())
          .addKeyValue("version", plugin.loaded.version())
          .log("loaded a plugin");
      Optional<SpiException> invalid = plugin.install();
      if (invalid.isPresent() && !cluster.servers().mayHaveOthers()) {
        throw invalid.get();
      }
    }
    try {
      forgetUninstalled();
    } catch (SpiException e) {
      LOG.atWarn()
          .addKeyValue("cause", e.getMessage())
          .log("cannot clean up after uninstalled plugins; retrying at the next startup");
    }
  }

  /// Applies what had to wait, and follows the records, until interrupted.
  public void run() throws InterruptedException {
    while (true) {
      Thread.sleep(RETRY_INTERVAL);
      for (State plugin : plugins.values()) {
        if (plugin.isDue()) {
          plugin.install();
        }
      }
    }
  }

  /// Applies the objects of a controller, now or when the other servers allow it.
  ///
  /// @throws SpiException if an object is invalid
  public void addController(LoadedPlugin plugin, String controller, List<BootstrapObjects> sources)
      throws SpiException, InterruptedException {
    List<WantedObject> objects = new ArrayList<>();
    for (BootstrapObjects source : sources) {
      objects.addAll(WantedObject.from(plugin, source));
    }
    stateOf(plugin).byController.put(controller, objects);
    Optional<SpiException> invalid = stateOf(plugin).install();
    if (invalid.isPresent()) {
      throw invalid.get();
    }
  }

  /// Forgets a controller that no longer runs here. Its objects stay.
  public void removeController(LoadedPlugin plugin, String controller) {
    stateOf(plugin).byController.remove(controller);
  }

  private State stateOf(LoadedPlugin plugin) {
    return Objects.requireNonNull(plugins.get(plugin.name()));
  }

  /// Whether a plugin has installed the CRD of a resource.
  public boolean ownsCrd(LoadedPlugin plugin, GroupVersionResource resource) {
    try {
      return cluster
          .objects()
          .get(CRDS, new ObjectKey("", resource.qualifiedResource()))
          .flatMap(PluginRecord::ownerOf)
          .equals(Optional.of(plugin.name()));
    } catch (SpiException unknown) {
      return false;
    }
  }

  /// Returns what `doctor` reports.
  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    plugins.forEach(
        (name, plugin) ->
            plugin.hold.ifPresent(
                hold ->
                    findings.add(
                        Check.PLUGINS
                            .warning(
                                "the objects of the plugin "
                                    + name
                                    + " are not applied: "
                                    + hold.cause(),
                                hold.remedy())
                            .about(name))));
    try {
      for (String name : recordsWithoutJar(/* isEmpty= */ false)) {
        findings.add(
            Check.PLUGINS
                .warning(
                    "no server has the plugin " + name + ", but its objects are installed",
                    "install its jar again, and run `binnacle plugins uninstall "
                        + name
                        + "` before you remove it")
                .about(name));
      }
    } catch (SpiException unavailable) {
      // Other checks report a store that cannot be read.
    }
    return findings;
  }

  /// Without its record, a plugin is installed again as soon as its jar returns.
  private void forgetUninstalled() throws SpiException {
    for (String name : recordsWithoutJar(/* isEmpty= */ true)) {
      try {
        new LoopbackClient(cluster.objects(), cluster.pipeline())
            .delete(PluginRecord.CONFIG_MAPS, PluginRecord.keyOf(name), ObjectValue.empty());
      } catch (ControllerClient.ApiFailure e) {
        if (e.status().code() != 404) {
          throw e;
        }
      }
    }
  }

  /// Returns the plugins that have a record, and that no server has.
  ///
  /// @param isEmpty selects those whose objects are all uninstalled, or the others
  private List<String> recordsWithoutJar(boolean isEmpty) throws SpiException {
    List<String> names = new ArrayList<>();
    for (ObjectValue configMap :
        cluster.objects().list(PluginRecord.CONFIG_MAPS, PluginRecord.NAMESPACE)) {
      Optional<String> name =
          PluginRecord.pluginOf(configMap).filter(found -> !plugins.containsKey(found));
      if (name.isPresent()
          && PluginRecord.read(configMap).objects().isEmpty() == isEmpty
          && servers().stream().noneMatch(server -> server.plugins().containsKey(name.get()))) {
        names.add(name.get());
      }
    }
    return names;
  }

  /// A member that is down will return with its jars. A server of a shared store may never return.
  private List<ServerVersions.Server> servers() throws StorageException {
    return cluster.servers().all().stream()
        .filter(server -> server.isRunning() || cluster.servers().areMembers())
        .toList();
  }

  /// What decides whether a plugin's objects must wait.
  private record Inputs(String recordVersion, List<ServerVersions.Server> servers) {}

  /// A plugin, and how far its objects are.
  private final class State {
    private final LoadedPlugin loaded;
    private final List<WantedObject> permanent;
    private final Map<String, List<WantedObject>> byController = new ConcurrentSkipListMap<>();
    private final Lock installing = new ReentrantLock();
    private volatile Optional<Hold> hold = Optional.empty();
    private volatile Inputs seen = new Inputs("", List.of());
    private volatile Deadline nextRetry = Deadline.after(Duration.ZERO);

    State(LoadedPlugin loaded) throws SpiException {
      this.loaded = loaded;
      this.permanent = new ArrayList<>(WantedObject.inManifestsOf(loaded));
    }

    boolean isDue() {
      try {
        return hold.isPresent()
            ? nextRetry.passed() || !inputs().equals(seen)
            : !recordVersion().equals(seen.recordVersion());
      } catch (SpiException unavailable) {
        return false;
      }
    }

    private Inputs inputs() throws SpiException {
      return new Inputs(recordVersion(), servers());
    }

    private String recordVersion() throws SpiException {
      return cluster
          .objects()
          .get(PluginRecord.CONFIG_MAPS, PluginRecord.keyOf(loaded.name()))
          .map(record -> Metadata.text(record, "resourceVersion"))
          .orElse("");
    }

    /// Makes an attempt, and returns the error if an object is invalid.
    Optional<SpiException> install() throws InterruptedException {
      installing.lockInterruptibly();
      try {
        nextRetry = Deadline.after(RECHECK_INTERVAL);
        report(attempt());
        return Optional.empty();
      } catch (SpiException e) {
        if (e.kind() != ErrorKind.CALLER) {
          nextRetry = Deadline.after(Duration.ZERO);
        }
        report(
            Optional.of(
                new Hold(String.valueOf(e.getMessage()), "fix the cause; the server retries")));
        return Optional.of(e)
            .filter(
                failure ->
                    failure.kind() == ErrorKind.CALLER && failure instanceof ManifestException);
      } catch (RuntimeException | LinkageError defect) {
        report(
            Optional.of(new Hold(defect.toString(), "report this error to the plugin's authors")));
        return Optional.empty();
      } finally {
        installing.unlock();
      }
    }

    private Optional<Hold> attempt() throws SpiException, InterruptedException {
      // An object that a manifest lists is the manifest's, such as a controller's ServiceAccount.
      Map<ObjectId, WantedObject> objects = new LinkedHashMap<>();
      Stream.concat(permanent.stream(), byController.values().stream().flatMap(List::stream))
          .forEach(
              object ->
                  objects.putIfAbsent(
                      ObjectId.of(object.manifest(), /* isNamespaced= */ true), object));
      for (int attempt = 1; ; attempt++) {
        seen = inputs();
        Rollout rollout =
            new Rollout(
                loaded.name(),
                new PluginBuild(loaded.version(), loaded.checksum()),
                seen.servers());
        try {
          return new PluginInstallation(rollout, cluster).run(List.copyOf(objects.values()));
        } catch (SpiException e) {
          // Another server is doing the same.
          if (e.kind() != ErrorKind.CONFLICT || attempt == ATTEMPTS_AFTER_CONFLICTS) {
            throw e;
          }
        }
      }
    }

    private void report(Optional<Hold> current) {
      if (current.isPresent() && !current.equals(hold) && !Thread.currentThread().isInterrupted()) {
        LOG.atWarn()
            .addKeyValue("plugin", loaded.name())
            .addKeyValue("cause", current.get().cause())
            .addKeyValue("remedy", current.get().remedy())
            .log("the objects of a plugin are not applied");
      }
      hold = current;
    }
  }
}
