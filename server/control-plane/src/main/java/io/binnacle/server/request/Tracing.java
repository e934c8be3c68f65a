package io.binnacle.server.request;

import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.kernel.trace.RequestTracer;
import io.binnacle.observability.tracing.SpanExporter;
import io.binnacle.observability.tracing.TracingConfiguration;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Starts to trace requests, if there is a `TracingConfiguration`.
public final class Tracing {
  private Tracing() {}

  /// @param serverId the name of this server in its traces
  /// @param tasks runs what sends the traces
  /// @throws SpiException naming the file, when it cannot be used
  public static RequestTracer start(
      Optional<Path> file,
      String serverId,
      BackgroundTasks tasks,
      Clock clock,
      RandomGenerator random)
      throws SpiException {
    if (file.isEmpty()) {
      return RequestTracer.off();
    }
    TracingConfiguration configuration = ObjectFile.read(file.get(), TracingConfiguration::of);
    SpanExporter exporter = new SpanExporter(configuration.collector(), serverId);
    tasks.start("trace-export", exporter::run);
    return new RequestTracer(configuration.samplingRatePerMillion(), exporter::add, clock, random);
  }

  /// Reads the file without starting to trace.
  ///
  /// @throws SpiException naming the file, when it cannot be used
  public static void check(Optional<Path> file) throws SpiException {
    if (file.isPresent()) {
      ObjectFile.read(file.get(), TracingConfiguration::of);
    }
  }
}
