package io.binnacle.cli.command.data;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.cli.command.Parameter;
import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cli.datadirectory.StagedRestore;
import io.binnacle.cli.datadirectory.StoppedStore;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.cluster.keys.AcceptedNewKeys;
import io.binnacle.cluster.keys.KeyDirectory;
import io.binnacle.cluster.keys.KeyFiles;
import io.binnacle.cluster.keys.SealedKeys;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.files.FileErrors;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.settings.ownership.DirectoryTrust;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Lets a server use a store although it lacks the keys with which the store was used.
public final class AdoptCommand {
  private static final String NEW_KEYS = "--new-keys";

  public static final List<Parameter> PARAMETERS =
      List.of(
          Parameter.flag(
              BackupKeyFlag.FLAG,
              "FILE",
              "The cluster's backup key. Recovers pki from an external store into an empty"
                  + " data directory."),
          Parameter.toggle(
              NEW_KEYS,
              "Create the missing keys, and accept those in the data directory. Credentials of"
                  + " replaced keys stop working, and Secrets of a lost key stay unreadable."));

  private AdoptCommand() {}

  public static int run(CommandCall call) throws SpiException {
    Optional<BackupKey> key = BackupKeyFlag.readKey(call.arguments());
    if (key.isPresent() == call.arguments().isTrue(NEW_KEYS)) {
      throw CommandErrors.usage(
          "specify either %s, to recover the keys, or %s, to replace them"
              .formatted(BackupKeyFlag.FLAG, NEW_KEYS));
    }
    Configuration configuration = call.configuration();
    Path data = DirectoryTrust.dataDirectory(configuration);
    try (PluginRegistry plugins = call.loadPlugins()) {
      if (key.isEmpty() && DataDirectory.hasStore(data)) {
        try (StoppedStore _ = StoppedStore.open(configuration, plugins)) {
          createKeys(data, call.clock());
        }
      } else {
        adoptExternalStore(call, data, key, plugins);
      }
    } catch (IOException e) {
      throw CommandErrors.failure(data + ": cannot be written: " + FileErrors.reason(e, data), e);
    }
    String ca = KeyFiles.read(data.resolve(RecoveryFiles.PKI)).fingerprints("ca.crt").getFirst();
    call.print(
        "%s: %s (CA %s); start the server with its previous settings and their files, but without --init"
            .formatted(
                data,
                key.isPresent() ? "recovered the pki directory" : "the cluster gets these keys",
                ca));
    return ExitStatus.CLEAN;
  }

  private static void adoptExternalStore(
      CommandCall call, Path data, Optional<BackupKey> key, PluginRegistry plugins)
      throws SpiException, IOException {
    Configuration configuration = call.configuration();
    ExtensionChoice choice =
        EnabledExtensions.storage(configuration, configuration.text(Setting.STORE));
    try (OfflineStore store = OfflineStore.of(data, choice, plugins)) {
      if (!store.isShared()) {
        throw configuration.error(
            Setting.STORE,
            key.isPresent()
                ? "only an external store has a copy of the keys; specify it, or restore a backup"
                : "there is no store in " + data + "; specify the external store, or --data-dir");
      }
    }
    RestoreCommand.requireNoStore(configuration, data);
    try (DataDirectory directory =
        DataDirectory.open(data, configuration.sourceOf(Setting.DATA_DIR))) {
      RestoreCommand.requireNoStore(configuration, data);
      if (Files.exists(data.resolve(RecoveryFiles.PKI))) {
        throw CommandErrors.usage(
            data.resolve(RecoveryFiles.PKI) + ": exists; specify an empty --data-dir");
      }
      new StagedRestore(directory.path())
          .run(choice.name(), staging -> stage(call, staging, choice, key, plugins));
    }
  }

  private static void stage(
      CommandCall call,
      Path staging,
      ExtensionChoice choice,
      Optional<BackupKey> key,
      PluginRegistry plugins)
      throws SpiException, IOException {
    try (OfflineStore offline = OfflineStore.of(staging, choice, plugins)) {
      offline.whileAlone(
          store -> {
            requireData(store);
            if (key.isPresent()) {
              new RestoredFiles(sealedKeys(store, key.get()), staging)
                  .stage(staging, Map.of(), ObjectValue.empty(), key.get());
            } else {
              createKeys(staging, call.clock());
            }
          });
    }
  }

  /// A misspelled prefix or database must not become a new cluster.
  private static void requireData(Store store) throws SpiException {
    if (store.count(KeyRange.all(), ReadOptions.latest()) == 0) {
      throw CommandErrors.usage(
          "the store is empty; check its address, or create a cluster with \"binnacle init\"");
    }
  }

  private static RecoveryFiles sealedKeys(Store store, BackupKey key)
      throws SpiException, IOException {
    return SealedKeys.read(store, key)
        .orElseThrow(
            () ->
                CommandErrors.failure(
                    BackupKeyFlag.FLAG
                        + ": the store has no keys for this backup key; specify the key that the"
                        + " servers used, or restore a backup"));
  }

  private static void createKeys(Path data, Clock clock) throws SpiException {
    Path pki = data.resolve(RecoveryFiles.PKI);
    KeyDirectory directory = new KeyDirectory(data, Set.of());
    for (SharedKey key : EnumSet.copyOf(directory.expected(directory.read()))) {
      key.createIfMissing(pki, clock);
    }
    directory.requireUsable(/* hasStore= */ true);
    new AcceptedNewKeys(data).add(SharedKey.ESSENTIAL);
  }
}
