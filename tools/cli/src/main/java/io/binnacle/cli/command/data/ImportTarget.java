package io.binnacle.cli.command.data;

import io.binnacle.cli.datadirectory.DataDirectory;
import io.binnacle.cli.datadirectory.StagedRestore;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.etcd.snapshot.StoreState;
import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.mvcc.Backup;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.server.storage.StoreOnlyData;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.tls.ImportedPki;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.TreeMap;

/// The data directory that an import fills. After a failure it has nothing of the import.
final class ImportTarget {
  static final String PKI = "pki";
  private static final String CONFIGURATION = "imported.yaml";

  private final Configuration configuration;
  private final Path path;
  private final ExtensionChoice store;
  private final Optional<ImportedPki> pki;

  /// @param pki the keys to write; empty if the server creates its own
  ImportTarget(Configuration configuration, ExtensionChoice store, Optional<ImportedPki> pki) {
    this.configuration = configuration;
    this.path = configuration.dataDirectory();
    this.store = store;
    this.pki = pki;
  }

  void requireEmpty() throws SpiException {
    RestoreCommand.requireNoStore(configuration, path);
    if (pki.isPresent() && Files.exists(path.resolve(PKI))) {
      throw SpiException.misconfigured(
          "--pki: " + path.resolve(PKI) + " exists; specify a data directory without it");
    }
  }

  /// Returns the data directory or, until that exists, the one in which it will be created. Its
  /// disk must have room for the data anyway.
  Path temporaryDirectory() {
    Path directory = path.toAbsolutePath();
    while (!Files.isDirectory(directory) && directory.getParent() != null) {
      directory = directory.getParent();
    }
    return directory;
  }

  Path configurationFile() {
    return path.resolve(CONFIGURATION);
  }

  /// @param settings the text of the [#configurationFile]; empty for a store without an API server
  void fill(
      StoreState contents, Optional<String> settings, long revisionBump, PluginRegistry plugins)
      throws SpiException {
    String source = configuration.sourceOf(Setting.DATA_DIR);
    try (DataDirectory directory = DataDirectory.open(path, source)) {
      requireEmpty();
      new StagedRestore(directory.path())
          .run(
              store.name(),
              staging -> {
                if (configuration.isTrue(Setting.STORE_ONLY)) {
                  StoreOnlyData.mark(staging);
                }
                if (pki.isPresent()) {
                  pki.get().writeTo(staging.resolve(PKI));
                }
                createMissingKeys(staging.resolve(PKI));
                if (settings.isPresent()) {
                  DurableFile.write(
                      staging.resolve(CONFIGURATION), ReadAccess.OWNER, settings.get());
                }
                restore(staging, contents, revisionBump, plugins);
              });
    } catch (IOException e) {
      throw DataDirectory.unusable(source, path, e);
    }
  }

  /// No server creates these for a store with data.
  private void createMissingKeys(Path directory) throws SpiException {
    for (SharedKey key : SharedKey.ESSENTIAL) {
      if (key.files().stream().noneMatch(name -> Files.exists(path.resolve(PKI).resolve(name)))) {
        key.createIfMissing(directory, Clock.systemUTC());
      }
    }
  }

  /// Only a restore gives a store keys with revisions of the caller's choice.
  private void restore(Path staging, StoreState contents, long revisionBump, PluginRegistry plugins)
      throws SpiException {
    Backup backup =
        new Backup(contents.revision(), new TreeMap<>(contents.leaseMillis()), contents.entries());
    try (OfflineStore empty = OfflineStore.of(staging, store, plugins)) {
      empty.restore(backup.source(), revisionBump);
    } catch (StorageException e) {
      throw new StartException(
          e.kind(), "the store " + store.name() + " rejected the import: " + e.getMessage(), e);
    }
  }
}
