package io.binnacle.files;

import io.binnacle.spi.FileLoader;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A value that is loaded from files, and loaded again when they change. Only `get` may be called
/// by several threads at once.
final class WatchedFiles<T> implements Supplier<T> {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedFiles.class);

  private final List<Path> files;

  /// Returns the files whose content counts.
  private final FileLoader<List<Path>> sources;

  private final FileLoader<T> loader;

  /// The class loader of the plugin that the loader belongs to.
  private final ClassLoader classLoader = Thread.currentThread().getContextClassLoader();

  private final FileDigests digests = new FileDigests();
  private final Meters.Counter successes;
  private final Meters.Counter failures;

  private volatile T value;

  /// Why the content that was loaded last cannot be used; empty if it can.
  private volatile Optional<String> failure = Optional.empty();

  /// The hash of the content that was loaded last, even if it could not be used.
  private String loadedHash;

  /// The hash of the content at the last check.
  private String seenHash;

  WatchedFiles(
      List<Path> files, FileLoader<List<Path>> sources, FileLoader<T> loader, Meters meters)
      throws SpiException {
    this.files = List.copyOf(files);
    this.sources = sources;
    this.loader = loader;
    // Computed before the files are loaded, so that changes during the load lead to another one.
    this.loadedHash = hash();
    this.seenHash = loadedHash;
    this.value = loader.load();
    String name = files.getFirst().toString();
    this.successes = meters.counter("reloads", "file", name, "result", "success");
    this.failures = meters.counter("reloads", "file", name, "result", "failure");
  }

  /// Returns why the content of the files cannot be used; empty if it can.
  Optional<String> failure() {
    return failure;
  }

  boolean isOnDisk() {
    return files.stream().anyMatch(file -> file.getFileSystem().equals(FileSystems.getDefault()));
  }

  boolean dependsOnAny(List<Path> others) {
    List<Path> own = files.stream().map(WatchedFiles::normalized).toList();
    return others.stream().map(WatchedFiles::normalized).anyMatch(own::contains);
  }

  private static Path normalized(Path file) {
    return file.toAbsolutePath().normalize();
  }

  /// Returns whether the value is that of the files as they are now.
  ///
  /// @throws SpiException if it never will be, since their content cannot be used
  boolean isCurrent() throws SpiException {
    if (!hash().equals(loadedHash)) {
      return false;
    }
    Optional<String> reason = failure;
    if (reason.isPresent()) {
      throw SpiException.misconfigured(reason.get());
    }
    return true;
  }

  Path firstFile() {
    return files.getFirst();
  }

  @Override
  public T get() {
    return value;
  }

  /// Loads the value again if the files have changed, and then stayed the same until the next
  /// check: a file may be half written, and a certificate and its key are often written one after
  /// the other.
  void reloadIfChanged() {
    String currentHash = hash();
    boolean stable = currentHash.equals(seenHash);
    seenHash = currentHash;
    if (!stable || currentHash.equals(loadedHash)) {
      return;
    }
    loadedHash = currentHash;
    failure = load();
    if (failure.isEmpty()) {
      successes.increment();
      LOG.atInfo().addKeyValue("files", files).log("reloaded changed files");
    } else {
      failures.increment();
      LOG.atError()
          .addKeyValue("files", files)
          .addKeyValue("reason", failure.get())
          .log("cannot reload changed files; keeping their previous content");
    }
  }

  /// Loads the value; returns the reason if that fails.
  private Optional<String> load() {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(classLoader);
    try {
      value = loader.load();
      return Optional.empty();
    } catch (SpiException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      LOG.atDebug().setCause(e).log("a file loader threw an unexpected exception");
      return Optional.of(e.toString());
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private String hash() {
    try {
      return digests.of(sources.load());
    } catch (SpiException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
