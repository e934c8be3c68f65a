package io.binnacle.server.doctor;

import io.binnacle.clients.egress.EgressSelector;
import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Doctor;
import io.binnacle.cluster.doctor.DoctorMonitor;
import io.binnacle.cluster.doctor.FileChecks;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.doctor.LocalServer;
import io.binnacle.cluster.doctor.Reporter;
import io.binnacle.cluster.doctor.SharedSettings;
import io.binnacle.cluster.doctor.Survey;
import io.binnacle.customresources.conversion.FailingConversions;
import io.binnacle.encryption.Encryption;
import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginProblem;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kinds.localprocess.LocalProcesses;
import io.binnacle.server.formation.ServerFormation;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageProblem;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The checks of one server, wired to the path `/binnacle/doctor` and to the background tasks.
/// Thread-safe.
public final class ServerDoctor implements LocalServer {
  private final ResourceChecks resources;
  private final KeyChecks keys;
  private final StoredObjectChecks stored;
  private final PluginApiChecks pluginApis;
  private final Optional<ServerFormation> formation;
  private final FailingConversions conversions = new FailingConversions();
  private final ObjectChecks objects;
  private final SimulationChecks simulations;
  private final EgressSelector egress;
  private final PluginRegistry plugins;
  private final Supplier<Encryption> encryption;
  private final String name;
  private final FileWatcher files;
  private final Metrics metrics;

  /// Certificates and other servers go by the system's time, even if a test controls the server's.
  private final Clock clock = ServerTime.system().clock();

  /// Empty until the server has opened its store, which needs a quorum.
  private volatile Optional<EffectiveExtensions> extensions = Optional.empty();

  /// @param name the name of this server in its store
  public ServerDoctor(
      String name,
      ResourceChecks resources,
      KeyChecks keys,
      StoredObjectChecks stored,
      PluginApiChecks pluginApis,
      Optional<ServerFormation> formation,
      CachedObjectReader objects,
      LocalProcesses processes,
      EgressSelector egress,
      PluginRegistry plugins,
      Supplier<Encryption> encryption,
      FileWatcher files,
      Metrics metrics) {
    this.name = name;
    this.resources = resources;
    this.keys = keys;
    this.stored = stored;
    this.pluginApis = pluginApis;
    this.formation = formation;
    this.objects =
        new ObjectChecks(objects, processes, metrics.admission().failingWebhooks(), conversions);
    this.simulations = new SimulationChecks(stored::cached);
    this.egress = egress;
    this.plugins = plugins;
    this.encryption = encryption;
    this.files = files;
    this.metrics = metrics;
  }

  public FailingConversions failingConversions() {
    return conversions;
  }

  /// Returns the handler of the path, which works before [#start].
  public PathHandler requestHandler() {
    return doctor().routes();
  }

  /// Starts to check in the background, and to report to the other servers.
  public void start(List<ExtensionChoice> controllers, BackgroundTasks tasks) throws SpiException {
    ServerOptions options = resources.options();
    StorageBackend storage = resources.storage();
    extensions = Optional.of(new EffectiveExtensions(options, controllers));
    JavaCheck.logOnce();
    if (options.ephemeral()) {
      return;
    }
    keys.start(tasks, clock);
    Reporter reporter = new Reporter(storage, name, this, clock);
    if (storage.leadership().isPresent()) {
      tasks.start("doctor-reports", reporter::run);
    }
    // The clients of a store-only cluster may expect that only their writes change the revision.
    boolean reportsUnasked = !options.isStoreOnly();
    DoctorMonitor monitor =
        new DoctorMonitor(
            storage, doctor(), reporter, survey(), reportsUnasked, clock, System::nanoTime);
    tasks.start("doctor", () -> monitor.run(metrics.meters("doctor")));
  }

  private Doctor doctor() {
    return new Doctor(resources.storage(), name, this, survey());
  }

  private Survey survey() {
    return new Survey(resources.storage(), name, clock, Survey.TIMEOUT);
  }

  @Override
  public SharedSettings settings() {
    return extensions
        .map(known -> ComparedSettings.of(known, plugins, encryption.get(), keys.fingerprints()))
        .orElse(SharedSettings.UNKNOWN);
  }

  @Override
  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>(resources.findings(clock.instant()));
    findings.replaceAll(stored::explain);
    JavaCheck.finding(Runtime.version()).ifPresent(findings::add);
    findings.addAll(keys.findings());
    formation.ifPresent(own -> findings.addAll(own.findings()));
    files.failures().forEach((file, reason) -> findings.add(FileChecks.failedReload(file, reason)));
    findings.addAll(stored.undecryptable());
    findings.addAll(objects.failedCalls());
    findings.addAll(pluginApis.findings());
    egress.tunnels().forEach(tunnel -> TunnelCheck.finding(tunnel).ifPresent(findings::add));
    extensions.ifPresent(known -> findings.addAll(SecurityChecks.of(known, encryption.get())));
    for (PluginProblem problem : plugins.problems()) {
      findings.add(
          Check.PLUGINS
              .warning(
                  "a plugin is not loaded: " + problem, "fix or remove it, and restart the server")
              .about(problem.source()));
    }
    encryption
        .get()
        .keyServiceProblem()
        .map(
            cause ->
                Check.ENCRYPTION_KEYS.critical(
                    "a key provider fails: " + cause, "check the KMS plugin on that server"))
        .ifPresent(findings::add);
    return findings;
  }

  @Override
  public Map<String, StorageProblem> memberProblems() {
    return formation.map(own -> own.monitor().memberProblems()).orElse(Map.of());
  }

  @Override
  public void refresh() {
    try {
      if (formation.isPresent()) {
        formation.get().monitor().checkAll();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public List<Finding> objectFindings() {
    List<Finding> findings = new ArrayList<>(objects.sharedFindings(clock.instant()));
    extensions.ifPresent(known -> findings.addAll(simulations.findings(known)));
    return findings;
  }
}
