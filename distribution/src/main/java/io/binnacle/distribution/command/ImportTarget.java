package io.binnacle.distribution.command;

import io.binnacle.distribution.configuration.Configuration;
import io.binnacle.distribution.configuration.Setting;
import io.binnacle.etcd.snapshot.StoreState;
import io.binnacle.kernel.file.DurableFile;
import io.binnacle.kernel.file.ReadAccess;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.server.OfflineStore;
import io.binnacle.kernel.server.StartException;
import io.binnacle.kernel.tls.ImportedPki;
import io.binnacle.mvcc.Backup;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The data directory that an import fills. After a failure it has nothing of the import.
final class ImportTarget {
  private final Configuration configuration;
  private final Path path;
  private final ExtensionChoice store;
  private final Optional<ImportedPki> pki;

  ImportTarget(Configuration configuration, ExtensionChoice store, Optional<ImportedPki> pki) {
    this.configuration = configuration;
    this.path = Path.of(configuration.text(Setting.DATA_DIR));
    this.store = store;
    this.pki = pki;
  }

  void requireEmpty() throws SpiException {
    RestoreCommand.requireNoStore(configuration, path);
    if (pki.isPresent() && Files.exists(path.resolve("pki"))) {
      throw SpiException.misconfigured(
          "--pki: " + path.resolve("pki") + " exists; name a data directory without it");
    }
  }

  void fill(StoreState contents, long revisionBump, PluginRegistry plugins) throws SpiException {
    String source = configuration.sourceOf(Setting.DATA_DIR);
    try (DataDirectory directory = DataDirectory.open(path, source)) {
      requireEmpty();
      List<Path> before = files();
      try {
        directory.recordStore(store.name(), configuration.sourceOf(Setting.STORE));
        directory.recordSort(configuration.isTrue(Setting.STORE_ONLY));
        if (pki.isPresent()) {
          pki.get().writeTo(path.resolve("pki"));
        }
        restore(contents, revisionBump, plugins);
      } catch (IOException | SpiException | RuntimeException | OutOfMemoryError e) {
        removeAllBut(before, e);
        throw e;
      }
    } catch (IOException e) {
      throw DataDirectory.unusable(source, path, e);
    }
  }

  /// Only a restore gives a store keys with revisions of the caller's choice.
  private void restore(StoreState contents, long revisionBump, PluginRegistry plugins)
      throws IOException, SpiException {
    Path backup = path.resolve("import.backup");
    StoreRevision revision =
        new StoreRevision(contents.revision(), EntryTree.of(contents.entries()), List.of());
    DurableFile.write(
        backup,
        path.resolve("import.backup.new"),
        ReadAccess.OWNER,
        out -> Backup.write(revision, new TreeMap<>(contents.leaseMillis()), out));
    try (InputStream in = new BufferedInputStream(Files.newInputStream(backup));
        OfflineStore empty = OfflineStore.of(path, store, plugins)) {
      empty.restoreImported(in, revisionBump);
    } catch (StorageException e) {
      throw new StartException(
          e.kind(), "the store " + store.name() + " refuses the import: " + e.getMessage(), e);
    } finally {
      Files.delete(backup);
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files.toList();
    }
  }

  private void removeAllBut(List<Path> before, Throwable failure) {
    try {
      for (Path made : files()) {
        if (!before.contains(made) || made.equals(OfflineStore.directory(path))) {
          remove(made);
        }
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private static void remove(Path root) throws IOException {
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
