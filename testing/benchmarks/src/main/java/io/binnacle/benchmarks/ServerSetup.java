package io.binnacle.benchmarks;

import java.nio.file.Path;
/// The server that a benchmark measures.
///
/// @param jvmFlags flags for the server's JVM
import java.util.List;

public record ServerSetup(Path jar, String store, List<String> jvmFlags) {}
