package io.binnacle.spi;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// What every extension gets, whether or not an API server runs. A store gets it as a
/// [io.binnacle.spi.storage.StoreContext], and all other extensions as a [PluginContext].
///
/// Thread-safe. Only Binnacle implements it, so a later version can add methods.
public interface ExtensionContext {

  /// The instance's name in the configuration, unique per extension point.
  String instanceName();

  /// The directory of this instance, below the server's data directory. The extension creates it on
  /// first use; nothing else writes there. An ephemeral server deletes it when it stops.
  Path dataDirectory();

  /// The clock that the extension must use for the current time.
  Clock clock();

  /// The monotonic clock that belongs to [#clock]. Extensions must use it for delays and deadlines
  /// that users of Kubernetes see, such as the end of a lease, and `System.nanoTime()` for others,
  /// such as timeouts of connections.
  Ticker ticker();

  /// The source of random numbers for names, keys and delays: a `SecureRandom` in a server, a
  /// seeded generator in tests.
  RandomGenerator random();

  /// Creates the metrics of the instance, which the server serves under `/metrics` until the
  /// instance is closed:
  ///
  /// ```java
  /// Meters.Counter denied = context.meters().counter("denied", "reason", "label");
  /// denied.increment();
  /// ```
  Meters meters();

  /// Creates metrics that have the names of kube-apiserver's, such as
  /// `apiserver_authorization_webhook_evaluations` (without `_total`), for extensions that do what
  /// kube-apiserver does. Their timers have the buckets from 5 ms to 10 s that Prometheus proposes.
  Meters kubernetesMeters();

  /// Returns the memory budgets of the process.
  MemoryAccounting memory();

  /// Returns the priorities of the process's threads.
  Workload workload();

  /// Reads a text file that people write: in UTF-8, or in UTF-16 with its byte-order mark.
  ///
  /// @return the text without a byte-order mark
  /// @throws SpiException when the file cannot be read; the message names it, and the line if there
  ///   is one
  String readText(Path file) throws SpiException;

  /// Loads a value from files, and loads it again within seconds whenever the content of one of
  /// them changes: when the file is written or replaced, or when a symbolic link leads to another
  /// file. If a changed file cannot be used, the earlier value remains, and the server logs the
  /// reason and counts the failure. To be called in [Lifecycle#start]:
  ///
  /// ```java
  /// users = context.watchFiles(List.of(file), () -> readUsers(file));
  /// // For each request:
  /// UserInfo user = users.get().get(name);
  /// ```
  ///
  /// A command that opens a store without a server loads the value only once.
  ///
  /// @param files the files on which the value depends
  /// @param loader reads the files; called by one thread at a time
  /// @return the source of the newest valid value, which never blocks
  /// @throws SpiException when the files cannot be used now
  <T> Supplier<T> watchFiles(List<Path> files, FileLoader<T> loader) throws SpiException;

  /// Reports that the extension can no longer fulfil its contract. The server logs `reason`, stops
  /// serving and exits with status 1.
  void fail(String reason, Throwable cause);
}
