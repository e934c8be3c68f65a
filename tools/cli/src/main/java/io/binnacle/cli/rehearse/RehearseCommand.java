package io.binnacle.cli.rehearse;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.command.dashboard.UiCommand;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.testrun.SignalForwarding;
import io.binnacle.cli.testrun.TestCommand;
import io.binnacle.cli.testrun.TestRuns;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.StartupManifests;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.process.LauncherMonitor;
import io.binnacle.rehearse.ClusterCopy;
import io.binnacle.rehearse.Rehearsal;
import io.binnacle.rehearse.Report;
import io.binnacle.rehearse.Source;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.KubernetesSettings;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/// Runs a command against a copy of a cluster, and reports the consequences.
public final class RehearseCommand {
  private static final int HARMFUL = 1;
  private static final int INTERRUPTED = 130;

  private static final Parameter OUTPUT =
      Parameter.flag("--output", "FORMAT", "Output format: text, json or markdown.", "text")
          .withShortName("-o");
  private static final Parameter KEEP =
      Parameter.toggle("--keep", "After the report, serve the copy's dashboard until Ctrl-C.");
  private static final Parameter COMMAND =
      Parameter.optionalWords("COMMAND", "Command to rehearse, followed by its arguments.");

  public static final List<Parameter> PARAMETERS = List.of(OUTPUT, KEEP, COMMAND);

  public static final List<Setting<?>> SETTINGS =
      Stream.concat(
              Stream.<Setting<?>>of(
                  Setting.KUBECONFIG,
                  Setting.CONTEXT,
                  Setting.DATA_DIR,
                  Setting.MANIFESTS,
                  Setting.KUBERNETES_VERSION),
              CopySettings.KEPT.stream())
          .toList();

  private final CommandCall call;
  private final Configuration configuration;
  private final CommandEnvironment environment;

  /// @param context the name under which the command finds the copy
  private record Origin(Source source, String context, String namespace) {}

  private RehearseCommand(CommandCall call) {
    this.call = call;
    this.configuration = call.configuration();
    this.environment = call.environment();
  }

  /// Returns 1 only for harm. Every failure of the rehearsal itself has the status 2.
  public static int run(CommandCall call) throws SpiException {
    try {
      return new RehearseCommand(call).rehearse();
    } catch (SpiException e) {
      throw CommandErrors.usage(String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      return INTERRUPTED;
    }
  }

  private int rehearse() throws SpiException, InterruptedException {
    ReportFormat format = format();
    List<String> words = call.arguments().words(COMMAND.name());
    Optional<KubernetesRelease> upgrade =
        KubernetesSettings.release(configuration, environment::warn);
    if (!words.isEmpty()) {
      TestCommand.of(words, environment).requireProgram();
      IsolatedCommand.requireIsolation(environment);
    } else if (upgrade.isEmpty()) {
      throw CommandErrors.usage(
          "specify a command after --, or a version to upgrade to with --kubernetes-version");
    }
    LauncherMonitor.start();
    Origin origin = configuration.isSet(Setting.MANIFESTS) ? readDump() : readCluster();
    Source source = origin.source();
    KubernetesRelease release = upgrade.orElse(source.release());
    if (release.minorsAfter(source.release()) < 0) {
      throw configuration.error(
          Setting.KUBERNETES_VERSION, "is older than the cluster's version, " + source.release());
    }
    try (PluginRegistry plugins = call.loadPlugins();
        ClusterCopy copy = start(source, plugins)) {
      Optional<Rehearsal.Command> command =
          words.isEmpty()
              ? Optional.empty()
              : Optional.of(
                  new IsolatedCommand(
                      words, copy, origin.context(), origin.namespace(), environment));
      Report report = new Rehearsal(source, copy).run(release, command);
      format.lines(report).forEach(call::print);
      if (call.arguments().isTrue(KEEP.name())) {
        serveDashboard(copy);
      }
      return switch (report.verdict()) {
        case HARMLESS -> ExitStatus.CLEAN;
        case HARMFUL -> HARMFUL;
        case UNKNOWN -> ExitStatus.UNCHECKED;
      };
    }
  }

  private ReportFormat format() throws ConfigurationException {
    String name = call.arguments().get(OUTPUT.name());
    return Stream.of(ReportFormat.values())
        .filter(format -> format.name().toLowerCase(Locale.ROOT).equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new ConfigurationException(
                    OUTPUT.name(),
                    "\"" + name + "\" is not a valid format; use text, json or markdown"));
  }

  private Origin readCluster() throws SpiException, InterruptedException {
    try (ApiClient client = call.userClient()) {
      return new Origin(
          new SourceReader(client).read(), client.context().orElse("copy"), client.namespace());
    }
  }

  private Origin readDump() throws SpiException {
    for (Setting<?> other : List.of(Setting.CONTEXT, Setting.KUBECONFIG, Setting.DATA_DIR)) {
      if (configuration.isFlag(other)) {
        throw configuration.error(
            other, "selects a cluster, but --manifests selects a dump; remove one of them");
      }
    }
    StartupManifests dump = StartupManifests.readUnchecked(configuration.paths(Setting.MANIFESTS));
    dump.warnings().forEach(call::warn);
    if (dump.written().stream().noneMatch(ManifestObject::isExported)) {
      throw configuration.error(
          Setting.MANIFESTS,
          "has no object with a metadata.uid and a creationTimestamp%s; specify the output of \"kubectl get -o yaml\""
              .formatted(
                  dump.written().stream()
                      .findFirst()
                      .map(first -> ", only ones such as " + first)
                      .orElse("")));
    }
    return new Origin(Source.ofDump(dump.written(), KubernetesRelease.DEFAULT), "copy", "default");
  }

  private ClusterCopy start(Source source, PluginRegistry plugins)
      throws SpiException, InterruptedException {
    // The report names what was skipped, if it matters. The change itself causes warnings on
    // purpose.
    TestRuns.setLogLevel(configuration, "error");
    return new ClusterCopy(CopySettings.of(source, configuration, plugins), plugins);
  }

  private void serveDashboard(ClusterCopy copy) throws SpiException, InterruptedException {
    copy.listen();
    CountDownLatch stopped = new CountDownLatch(1);
    SignalForwarding.onSignal(_ -> stopped.countDown());
    try (ApiClient client =
        ApiClient.of(KubeconfigFiles.parse(Path.of("admin.kubeconfig"), copy.kubeconfig()))) {
      UiCommand.serve(client, 0, environment, environment.err(), stopped);
    }
  }
}
