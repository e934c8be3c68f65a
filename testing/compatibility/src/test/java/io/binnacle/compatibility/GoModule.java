package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Go module that tests read files of. Its version and its checksum are in `go/manifests`, or in
/// `go/charts` if only tests of the long tier read it.
record GoModule(String name) {
  private static final Tool GO = new Tool("go", "manifests that lie in Go modules");
  private static final Duration FETCHED_WITHIN = Duration.ofMinutes(3);

  /// The module's files, which the proxy of Go's modules serves.
  Path folder() throws Exception {
    GO.require();
    List<String> command = List.of("go", "mod", "download", "-json", name);
    ProcessResult ended = ProcessResult.of(command, versions(), Map.of(), "", FETCHED_WITHIN);
    assertThat(ended.status()).as("%s: %s", command, ended.err()).isZero();
    Map<String, Object> fetched = Values.map(Values.load(ended.out().replace("\t", " ")));
    Path folder = Path.of(String.valueOf(fetched.get("Dir")));
    // Of a repository that is no module the proxy makes one up, but there is no such file in it.
    assertThat(folder.resolve("go.mod")).content().contains("module " + name + "\n");
    return folder;
  }

  /// The folder whose `go.mod` requires the module.
  private Path versions() throws IOException {
    Path sources = ModulePaths.GO_SOURCES;
    boolean isUsual =
        Files.readString(sources.resolve("manifests/go.mod")).contains("\t" + name + " ");
    return sources.resolve(isUsual ? "manifests" : "charts");
  }

  /// The files whose paths in the module match, in the order of their paths.
  List<Path> files(Pattern paths) throws Exception {
    Path folder = folder();
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> paths.matcher(folder.relativize(file).toString()).matches())
          .sorted()
          .toList();
    }
  }
}
