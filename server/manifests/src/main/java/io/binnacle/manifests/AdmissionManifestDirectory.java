package io.binnacle.manifests;

import static io.binnacle.apimachinery.features.FeatureGate.MANIFEST_BASED_ADMISSION_CONTROL_CONFIG;

import io.binnacle.apimachinery.metrics.ConfigurationMetrics;
import io.binnacle.files.FileWatcher;
import io.binnacle.files.TextFile;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The `staticManifestsDir` of one admission plugin. Thread-safe.
public final class AdmissionManifestDirectory {
  private final Path directory;
  private final List<String> kinds;
  private final ResourceCatalog catalog;
  private final ConfigurationMetrics metrics;

  /// @param kinds the kinds that the directory may have
  /// @param catalog has the defaults and the validation of these kinds
  public AdmissionManifestDirectory(
      Path directory, List<String> kinds, ResourceCatalog catalog, ConfigurationMetrics metrics) {
    kinds = List.copyOf(kinds);
    this.directory = directory;
    this.kinds = kinds;
    this.catalog = catalog;
    this.metrics = metrics;
  }

  /// Passes all objects to the listener now, and after each change that leaves all files valid.
  ///
  /// @throws SpiException when the directory cannot be used now
  public Supplier<?> watch(FileWatcher watcher, Consumer<List<ObjectValue>> listener)
      throws SpiException {
    if (!MANIFEST_BASED_ADMISSION_CONTROL_CONFIG.isEnabledIn(catalog.features())) {
      throw SpiException.misconfigured(
          "staticManifestsDir requires the ManifestBasedAdmissionControlConfig feature gate to be"
              + " enabled");
    }
    return watcher.watchDirectory(directory, this::files, () -> load(listener));
  }

  private List<ObjectValue> load(Consumer<List<ObjectValue>> listener) throws SpiException {
    boolean isLoaded = false;
    try {
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      List<ObjectValue> objects = AdmissionManifests.validate(read(content), kinds, catalog);
      listener.accept(objects);
      metrics.setConfiguration(content.toByteArray());
      isLoaded = true;
      return objects;
    } finally {
      metrics.countReload(isLoaded);
    }
  }

  /// @param content receives what kube-apiserver hashes for its metric
  private List<ManifestObject> read(ByteArrayOutputStream content) throws SpiException {
    List<ManifestObject> objects = new ArrayList<>();
    for (Path file : files()) {
      byte[] bytes = readBytes(file);
      if (bytes.length > 0) {
        content.writeBytes(bytes);
        content.write(0);
        objects.addAll(
            ManifestReader.readStrictly(file.toString(), TextFile.decode(file.toString(), bytes)));
      }
    }
    return objects;
  }

  private static byte[] readBytes(Path file) throws ManifestException {
    // Reading a pipe would block the reloading of all files.
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new ManifestException(file.toString(), "is not a regular file");
    }
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw ManifestFiles.unreadable(file.toString(), e);
    }
  }

  /// As in kube-apiserver, and unlike with `--manifests`, hidden files count and subdirectories do
  /// not.
  private List<Path> files() throws ManifestException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(entry -> ManifestFiles.hasManifestExtension(entry) && !Files.isDirectory(entry))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw ManifestFiles.unreadable(directory.toString(), e);
    } catch (UncheckedIOException e) {
      throw ManifestFiles.unreadable(directory.toString(), Objects.requireNonNull(e.getCause()));
    }
  }
}
