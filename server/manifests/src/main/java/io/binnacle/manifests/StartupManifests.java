package io.binnacle.manifests;

import io.binnacle.apis.KubernetesApi;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The objects of `--manifests`, checked as far as that is possible without a cluster. Immutable.
public final class StartupManifests {
  public static final StartupManifests NONE = new StartupManifests(List.of(), List.of());

  /// The path that stands for standard input.
  public static final String STANDARD_INPUT = "-";

  private final List<ManifestObject> objects;
  private final List<String> warnings;

  private StartupManifests(List<ManifestObject> objects, List<String> warnings) {
    this.objects = List.copyOf(objects);
    this.warnings = List.copyOf(warnings);
  }

  /// Reads and checks files and directories.
  ///
  /// @throws SpiException for the first mistake
  public static StartupManifests read(List<Path> paths, KubernetesApi kubernetes)
      throws SpiException {
    return read(paths, kubernetes, new ManifestFiles(System.in, "kubectl"));
  }

  static StartupManifests read(List<Path> paths, KubernetesApi kubernetes, ManifestFiles files)
      throws SpiException {

    List<String> warnings = new ArrayList<>();
    List<ManifestObject> written = new ArrayList<>();
    for (Path path : paths) {
      List<ManifestObject> found = files.read(path, warnings::add);
      if (found.isEmpty()) {
        warnings.add(path + ": contains no objects");
      }
      written.addAll(found);
    }
    // The sort is stable: objects for which the order does not matter keep that of the files.
    List<ManifestObject> objects =
        ClusterDump.adapt(written, kubernetes.catalog(), warnings::add).stream()
            .sorted(Comparator.comparing(LoadStage::of))
            .toList();
    ManifestCheck.run(objects, kubernetes);
    return new StartupManifests(objects, warnings);
  }

  /// The objects in the order in which they are loaded.
  List<ManifestObject> objects() {
    return objects;
  }

  public boolean isEmpty() {
    return objects.isEmpty();
  }

  /// What is left out or changed, and why.
  public List<String> warnings() {
    return warnings;
  }

  /// Whether the manifests reproduce another cluster: they have its Nodes, or Pods that ran on
  /// them.
  public boolean hasExportedNodes() {
    return objects.stream().anyMatch(object -> object.isExported() && object.is("Node"));
  }
}
