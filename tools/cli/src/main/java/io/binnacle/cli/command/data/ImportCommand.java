package io.binnacle.cli.command.data;

import io.binnacle.cli.command.Arguments;
import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cli.takeover.ImportedSettings;
import io.binnacle.cluster.backup.BackupException;
import io.binnacle.cluster.migration.ObjectImport;
import io.binnacle.etcd.snapshot.EtcdSnapshot;
import io.binnacle.etcd.snapshot.SnapshotException;
import io.binnacle.etcd.snapshot.SnapshotImport;
import io.binnacle.etcd.snapshot.SnapshotReader;
import io.binnacle.etcd.snapshot.StoreState;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.ImportedPki;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Fills an empty data directory from a snapshot of etcd. Everything is read and converted before
/// anything is written, apart from a temporary file for the values of a large snapshot.
public final class ImportCommand {
  private static final String SNAPSHOT = "--etcd-snapshot";
  static final String PKI = "--pki";
  static final String STATIC_PODS = "--static-pods";
  static final String FLAGS_FILE = "--flags-file";
  static final String NEW_KEYS = "--new-keys";
  private static final String DRY_RUN = "--dry-run";

  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.flag(
              SNAPSHOT,
              "FILE",
              "etcd snapshot; required. You can also use member/snap/db of a stopped member."),
          Parameter.flag(PKI, "DIR", "kubeadm PKI directory; required without --new-keys."),
          Parameter.toggle(NEW_KEYS, "Create new CAs and keys, which invalidates all credentials."),
          Parameter.flag(STATIC_PODS, "DIR", "Take the settings from these static Pod manifests."),
          Parameter.flag(
              FLAGS_FILE, "FILE", "Take the settings from systemd units, a script or ps output."),
          Parameter.toggle(
              DRY_RUN, "Only print the configuration and what cannot be carried over."),
          AllowIncompleteFlag.OF_IMPORT,
          RevisionBump.PARAMETER);

  private final CommandCall call;
  private final ExtensionChoice store;
  private final RevisionBump revisionBump;
  private final boolean isDryRun;
  private final PluginRegistry plugins;
  private final ImportReport report;

  private ImportCommand(CommandCall call, PluginRegistry plugins) throws SpiException {
    this.call = call;
    this.store =
        EnabledExtensions.storage(call.configuration(), call.configuration().text(Setting.STORE));
    this.revisionBump = RevisionBump.of(call);
    this.isDryRun = call.arguments().isTrue(DRY_RUN);
    this.plugins = plugins;
    this.report = new ImportReport(call);
  }

  public static int run(CommandCall call) throws SpiException {
    if (call.arguments().get(SNAPSHOT).isEmpty()) {
      throw SpiException.misconfigured(
          SNAPSHOT + " FILE is required; create a snapshot with \"etcdctl snapshot save FILE\"");
    }
    if (!call.arguments().isGiven(PKI) && !call.arguments().isTrue(NEW_KEYS)) {
      throw SpiException.misconfigured(
          "--pki DIR is required, because a snapshot has no CAs and keys; to create new ones, which"
              + " existing clients, nodes and tokens do not work with, pass --new-keys");
    }
    Path file = call.arguments().path(SNAPSHOT);
    try (PluginRegistry plugins = call.loadPlugins()) {
      return new ImportCommand(call, plugins).run(file);
    } catch (SnapshotException e) {
      throw new SpiException(e.kind(), e.code(), file + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw BackupException.of(file.toString(), e);
    } catch (UncheckedIOException e) {
      throw CommandErrors.failure(String.valueOf(e.getMessage()), e);
    }
  }

  private int run(Path file) throws SpiException, IOException {
    ImportTarget withoutKeys = new ImportTarget(call.configuration(), store, Optional.empty());
    withoutKeys.requireEmpty();
    try (SnapshotReader snapshot = SnapshotReader.open(file);
        ValueSpool values = new ValueSpool(withoutKeys.temporaryDirectory())) {
      if (!snapshot.hasChecksum()) {
        call.warn(file + ": the file has no checksum, so corrupt values cannot be detected");
      }
      return call.configuration().isTrue(Setting.STORE_ONLY)
          ? importKeys(snapshot.state(), values)
          : importCluster(snapshot.state(), values);
    }
  }

  private int importKeys(EtcdSnapshot etcd, ValueSpool values) throws SpiException {
    for (String flag : List.of(STATIC_PODS, FLAGS_FILE, DRY_RUN)) {
      if (call.arguments().isGiven(flag)) {
        throw SpiException.misconfigured(flag + ": not allowed with " + Setting.STORE_ONLY.flag());
      }
    }
    Optional<Path> directory = optionalPath(call.arguments(), PKI);
    Optional<ImportedPki> pki =
        directory.isPresent()
            ? Optional.of(ImportedPki.readOfEtcd(directory.get()))
            : Optional.empty();
    long bump = revisionBump.amountFor(etcd.revision());
    new ImportTarget(call.configuration(), store, pki)
        .fill(
            SnapshotImport.toStore(etcd, List.of(), call.random(), values::offload),
            Optional.empty(),
            bump,
            plugins);
    report.printImported(store.name(), bump, etcd, Optional.empty(), pki);
    report.printStartOfStoreOnly(store.name());
    return ExitStatus.CLEAN;
  }

  private int importCluster(EtcdSnapshot etcd, ValueSpool values) throws SpiException {
    ImportedCluster cluster = ImportedCluster.read(call, etcd);
    ImportTarget target = new ImportTarget(call.configuration(), store, cluster.pki());
    target.requireEmpty();
    ObjectImport.Result objects = cluster.convert(etcd, values::offload);
    if (objects.objects() == 0) {
      throw SpiException.misconfigured(
          "the snapshot has no Kubernetes objects below /registry/; use --store-only to import"
              + " its keys unchanged");
    }
    EtcdSnapshot ofClients =
        new EtcdSnapshot(etcd.revision(), objects.others(), etcd.leases(), etcd.auth());
    StoreState contents =
        SnapshotImport.toStore(ofClients, objects.entries(), call.random(), values::offload);
    cluster.requireSameCluster(objects.settings());
    ImportedSettings settings = cluster.settings(store.name());
    List<String> errors = cluster.check(settings, target.configurationFile(), plugins);
    String text = cluster.withImportedFiles(settings).text();
    int problems = errors.size() + settings.unsupported().size();
    long bump = revisionBump.amountFor(etcd.revision());
    if (isDryRun) {
      call.out().println(text);
    } else {
      requireComplete(objects);
      target.fill(contents, Optional.of(text), bump, plugins);
    }
    report.printFindings(objects.findings());
    report.printSettings(settings, errors);
    if (isDryRun) {
      call.print(
          "dry run: %d objects of Kubernetes %s; settings that cannot be carried over: %d"
              .formatted(objects.objects(), cluster.release(), problems));
      requireComplete(objects);
      return problems == 0 ? ExitStatus.CLEAN : ExitStatus.FAILURE;
    }
    report.printImported(store.name(), bump, ofClients, Optional.of(objects), cluster.pki());
    report.printStart(target.configurationFile(), problems);
    return ExitStatus.CLEAN;
  }

  private void requireComplete(ObjectImport.Result objects) throws SpiException {
    List<ObjectImport.Finding> losses =
        objects.findings().stream().filter(finding -> finding.outcome().isLoss()).toList();
    if (losses.isEmpty() || call.arguments().isTrue(AllowIncompleteFlag.FLAG)) {
      return;
    }
    if (!isDryRun) {
      report.printFindings(losses);
    }
    throw CommandErrors.failure(
        "nothing was imported, because %d of the listed keys would not be served or would lose fields; rewrite or delete them in the old cluster, or add %s"
            .formatted(losses.size(), AllowIncompleteFlag.FLAG));
  }

  static Optional<Path> optionalPath(Arguments arguments, String flag) throws SpiException {
    if (!arguments.isGiven(flag)) {
      return Optional.empty();
    }
    if (arguments.get(flag).isEmpty()) {
      throw SpiException.misconfigured(flag + ": the path is empty");
    }
    return Optional.of(arguments.path(flag));
  }
}
