package io.binnacle.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The directory in which `go/e2e` keeps a file for each spec that it has run.
record SpecResults(Path directory) {
  static final String PASSED = "passed";

  /// Returns the results with this name, which outlast a run of the tests.
  static SpecResults named(String name) {
    String version = GoProgram.versionUnderTest();
    return new SpecResults(
        ModulePaths.GO_PROGRAMS.resolveSibling("specs").resolve(version).resolve(name));
  }

  /// Returns the state of each spec that has finished, by the spec's name.
  Map<String, String> states() throws IOException {
    Map<String, String> states = new TreeMap<>();
    try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
      for (Path file : files.toList()) {
        try (Stream<String> lines = Files.lines(file)) {
          lines
              .findFirst()
              .map(line -> line.split("\t", -1))
              .ifPresent(fields -> states.put(fields[2], fields[0]));
        }
      }
    }
    return states;
  }
}
