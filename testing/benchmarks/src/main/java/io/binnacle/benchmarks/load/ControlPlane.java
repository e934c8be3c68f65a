package io.binnacle.benchmarks.load;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;

/// The running processes of Binnacle or of upstream Kubernetes.
public interface ControlPlane extends AutoCloseable {
  /// Returns an administrator's client with a connection of its own.
  ApiClient connect(ExecutorService threads);

  /// The URL of the API server.
  String address();

  /// The duration from the start of the first process until the API was ready.
  Duration startTime();

  /// The user and system CPU time of all processes since they started, in milliseconds.
  double cpuMillis();

  /// The resident memory of all processes, in MiB.
  double residentMebibytes() throws IOException;

  /// Stops the processes and deletes their data.
  @Override
  void close() throws IOException;
}
