package io.binnacle.benchmarks;

import java.nio.file.Path;
import java.util.List;

/// The server that a benchmark measures.
///
/// @param jvmFlags flags for the server's JVM
public record ServerSetup(Path jar, String store, List<String> jvmFlags) {
  public ServerSetup {
    jvmFlags = List.copyOf(jvmFlags);
  }
}
