package io.binnacle.manifests;

import io.binnacle.apis.KubernetesApi;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The objects of `--manifests`, checked as far as that is possible without a cluster. Immutable.
public final class StartupManifests {
  public static final StartupManifests NONE =
      new StartupManifests(
          new Content(List.of(), List.of(), /* keepsWebhooks= */ false),
          Optional.empty(),
          List.of(),
          List.of());

  /// The path that stands for standard input.
  public static final String STANDARD_INPUT = "-";

  private final Content content;
  private final Optional<KubernetesFeatures> checkedFor;
  private final List<ManifestObject> objects;
  private final List<String> warnings;

  /// What the files contain. It is kept because standard input cannot be read again.
  private record Content(
      List<ManifestObject> objects, List<String> warnings, boolean keepsWebhooks) {}

  private StartupManifests(
      Content content,
      Optional<KubernetesFeatures> checkedFor,
      List<ManifestObject> objects,
      List<String> warnings) {
    this.content = content;
    this.checkedFor = checkedFor;
    this.objects = List.copyOf(objects);
    this.warnings = List.copyOf(warnings);
  }

  /// Reads files and directories. Only the result of [#checkedFor] has objects to load.
  public static StartupManifests readUnchecked(List<Path> paths) throws SpiException {
    return readUnchecked(paths, new ManifestFiles(System.in, "kubectl"));
  }

  static StartupManifests readUnchecked(List<Path> paths, ManifestFiles files) throws SpiException {
    List<String> warnings = new ArrayList<>();
    List<ManifestObject> written = new ArrayList<>();
    for (Path path : paths) {
      List<ManifestObject> found = DumpReading.read(files, path, warnings::add);
      if (found.isEmpty()) {
        warnings.add(path + ": contains no objects");
      }
      written.addAll(found);
    }
    Content content =
        new Content(List.copyOf(written), List.copyOf(warnings), /* keepsWebhooks= */ false);
    return new StartupManifests(content, Optional.empty(), List.of(), warnings);
  }

  /// Returns objects for a server that answers in place of admission webhooks, and so keeps their
  /// exported configurations. Unchecked.
  public static StartupManifests withWebhooks(List<ManifestObject> objects) {
    Content content = new Content(List.copyOf(objects), List.of(), /* keepsWebhooks= */ true);
    return new StartupManifests(content, Optional.empty(), List.of(), List.of());
  }

  /// The objects as they were read.
  public List<ManifestObject> written() {
    return content.objects();
  }

  /// Returns these manifests as [Helm would install][HelmInstallation] them, unchecked.
  public StartupManifests installedIn(String namespace) {
    Content installed =
        new Content(
            HelmInstallation.of(content.objects(), namespace),
            content.warnings(),
            content.keepsWebhooks());
    return new StartupManifests(installed, Optional.empty(), List.of(), content.warnings());
  }

  /// Returns these manifests, checked against an API.
  ///
  /// @throws SpiException for the first mistake
  public StartupManifests checkedFor(KubernetesApi kubernetes) throws SpiException {
    Optional<KubernetesFeatures> features = Optional.of(kubernetes.features());
    if (content.objects().isEmpty() || checkedFor.equals(features)) {
      return this;
    }
    List<String> allWarnings = new ArrayList<>(content.warnings());
    // The sort is stable: objects for which the order does not matter keep that of the files.
    List<ManifestObject> adapted =
        ClusterDump.adapt(
                content.objects(),
                kubernetes.catalog(),
                content.keepsWebhooks(),
                Clock.systemUTC().instant(),
                allWarnings::add)
            .stream()
            .sorted(Comparator.comparing(LoadStage::of))
            .toList();
    List<ManifestObject> loadable = ManifestCheck.run(adapted, kubernetes, allWarnings::add);
    return new StartupManifests(content, features, loadable, allWarnings);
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
