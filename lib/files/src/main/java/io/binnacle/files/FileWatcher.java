package io.binnacle.files;

import io.binnacle.spi.FileLoader;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// Loads values from files, and loads them again when the files change. If a changed file cannot be
/// used, the earlier value remains in force. Thread-safe.
///
/// The files are checked every second. Notifications of the operating system would miss changes on
/// network file systems, and behind the symbolic links by which Kubernetes updates mounted
/// ConfigMaps and Secrets.
public final class FileWatcher {
  /// The time between two calls of [#reloadChanged].
  public static final Duration PERIOD = Duration.ofSeconds(1);

  private final Meters meters;
  private final List<WatchedFiles<?>> watched = new CopyOnWriteArrayList<>();
  private final Set<Path> filesWithGauge = ConcurrentHashMap.newKeySet();

  /// @param meters for the metrics of reloads and of files that cannot be used
  public FileWatcher(Meters meters) {
    this.meters = meters;
  }

  /// Loads a value and keeps it up to date from now on.
  ///
  /// @param files the files whose changes lead to a reload. A pipe is never read again
  /// @return the source of the newest valid value
  /// @throws SpiException when the value cannot be loaded now
  public <T> Supplier<T> watch(List<Path> files, FileLoader<T> loader) throws SpiException {
    if (files.isEmpty()) {
      T value = loader.load();
      return () -> value;
    }
    List<Path> fixed = List.copyOf(files);
    return add(new WatchedFiles<>(fixed, () -> fixed, loader, meters));
  }

  /// As [#watch], for files that come and go.
  ///
  /// @param files lists the files of the directory whose changes lead to a reload
  public <T> Supplier<T> watchDirectory(
      Path directory, FileLoader<List<Path>> files, FileLoader<T> loader) throws SpiException {
    return add(new WatchedFiles<>(List.of(directory), files, loader, meters));
  }

  /// Stops updating a value that [#watch] has returned, and lets go of its loader.
  public void unwatch(Supplier<?> value) {
    watched.removeIf(value::equals);
  }

  private <T> Supplier<T> add(WatchedFiles<T> added) {
    Path name = added.firstFile();
    watched.add(added);
    // Several values may come from one file, which has one gauge.
    if (filesWithGauge.add(name)) {
      meters.gauge("broken", () -> failures().containsKey(name) ? 1 : 0, "file", name.toString());
    }
    return added;
  }

  /// Returns the files whose earlier content remains in force, each with the reason. Files that are
  /// loaded together go by the name of the first.
  public Map<Path, String> failures() {
    Map<Path, String> failures = new LinkedHashMap<>();
    for (WatchedFiles<?> entry : watched) {
      entry.failure().ifPresent(reason -> failures.putIfAbsent(entry.firstFile(), reason));
    }
    return failures;
  }

  /// Returns whether every value that comes from one of these files has their current content.
  ///
  /// @throws SpiException with the reason, if that content cannot be used
  public synchronized boolean hasLoaded(List<Path> files) throws SpiException {
    for (WatchedFiles<?> entry : watched) {
      if (entry.dependsOnAny(files) && !entry.isCurrent()) {
        return false;
      }
    }
    return true;
  }

  /// Whether a watched file is in the system's file system, where other programs can change it.
  public boolean hasFilesOnDisk() {
    return watched.stream().anyMatch(WatchedFiles::isOnDisk);
  }

  /// Reloads the files that have changed, but not since the last call, so that no half-written file
  /// is read.
  public synchronized void reloadChanged() {
    watched.forEach(WatchedFiles::reloadIfChanged);
  }
}
