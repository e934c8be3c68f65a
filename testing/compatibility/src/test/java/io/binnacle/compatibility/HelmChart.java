package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A chart that lies in a Go module, where the proxy of Go's modules serves it.
record HelmChart(String module, String folder) {
  private static final Duration RENDERED_WITHIN = Duration.ofMinutes(1);

  static List<HelmChart> all(String yaml) {
    return Values.list(Values.load(yaml)).stream().map(Values::map).map(HelmChart::of).toList();
  }

  static HelmChart of(Map<String, Object> entry) {
    return new HelmChart(String.valueOf(entry.get("module")), String.valueOf(entry.get("folder")));
  }

  /// The chart's folder on this machine.
  Path path() throws Exception {
    return new GoModule(module).folder().resolve(folder);
  }

  /// The manifests that Helm makes of the chart.
  ///
  /// @param work where commands run
  String rendered(Path work, String namespace) throws Exception {
    return rendered(work, namespace, "");
  }

  /// @param values as `helm --set` takes them
  String rendered(Path work, String namespace, String values) throws Exception {
    return run(
        work,
        GoProgram.HELM.path().toString(),
        "template",
        "release",
        path().toString(),
        "--include-crds",
        "--set",
        values,
        "--namespace",
        namespace);
  }

  private static String run(Path work, String... command) throws Exception {
    ProcessResult ended = ProcessResult.of(List.of(command), work, Map.of(), "", RENDERED_WITHIN);
    assertThat(ended.status()).as("%s: %s", String.join(" ", command), ended.err()).isZero();
    return ended.out();
  }

  @Override
  public String toString() {
    return module.substring(module.indexOf('/') + 1) + " " + folder;
  }
}
