package io.binnacle.controllers.hollownode.reference;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.controllers.hollownode.reference.Reference.Use;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.DownwardAPIVolumeFile;
import io.binnacle.views.core.v1.EnvVarSource;
import io.binnacle.views.core.v1.KeyToPath;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Volume;
import io.binnacle.views.core.v1.VolumeMount;
import io.binnacle.views.core.v1.VolumeProjection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The files of a `configMap`, `secret`, `downwardAPI` or `projected` volume. Volumes of other
/// types are empty. Confined to one thread.
public final class VolumeFiles {
  private static final int DEFAULT_MODE = 0644;

  /// The volume that admission adds to nearly every pod. It is neither checked nor remembered, so
  /// that pods without references of their own cost nothing.
  private static final String API_ACCESS = "kube-api-access-";

  private final Map<String, File> files = new TreeMap<>();
  private final Set<String> errors = new LinkedHashSet<>();
  private final PodData data;
  private final int defaultMode;

  /// The content and the permission bits of a file.
  @SuppressWarnings("ArrayRecordComponent") // Never changed or compared.
  record File(byte[] content, long mode) {}

  /// @param volume the volume in the `spec` of the pod
  /// @throws PodDataLimit.Exceeded if the files are too many or too large
  VolumeFiles(Pod pod, Volume volume, PodData data) {
    this.data = data;
    this.defaultMode =
        volume
            .configMap()
            .defaultMode()
            .or(volume.secret()::defaultMode)
            .or(volume.downwardAPI()::defaultMode)
            .or(volume.projected()::defaultMode)
            .orElse(DEFAULT_MODE);
    for (VolumeProjection source : sources(volume)) {
      Use.in(pod, source.configMap(), source.secret()).ifPresent(this::project);
      for (DownwardAPIVolumeFile item : source.downwardAPI().items()) {
        DownwardApi.value(pod, new Container(), EnvVarSource.of(item.json()), data.limit())
            .ifPresent(
                value -> add(item.path(), item.mode(), value.getBytes(StandardCharsets.UTF_8)));
      }
      source
          .serviceAccountToken()
          .toOptional()
          .ifPresent(
              token ->
                  add(
                      token.path(),
                      Optional.empty(),
                      data.token(token.audience()).getBytes(StandardCharsets.UTF_8)));
    }
  }

  /// Returns the message of the `FailedMount` Event for each volume that cannot be set up. Like the
  /// kubelet, ignores the volumes that no container mounts.
  ///
  /// @param isSupplied selects the names of the volumes that need no objects
  public static List<String> mountErrors(Pod pod, PodData data, Predicate<String> isSupplied) {
    List<String> messages = new ArrayList<>();
    for (Volume volume : mountedBy(pod)) {
      if (isSupplied.test(volume.name())) {
        continue;
      }
      String failure = "MountVolume.SetUp failed for volume \"%s\" : ".formatted(volume.name());
      try {
        Set<String> errors = new VolumeFiles(pod, volume, data).errors;
        if (!errors.isEmpty()) {
          messages.add(failure + AggregateError.message(errors));
        }
      } catch (PodDataLimit.Exceeded e) {
        messages.add(failure + e.getMessage());
        break;
      }
    }
    return messages;
  }

  /// Describes the mounted volumes with a source that a kubelet may wait for and a hollow node does
  /// not.
  public static List<String> unsimulatedSources(Pod pod) {
    return mountedBy(pod).stream()
        .filter(volume -> volume.projected().sources().anyMatch(VolumeFiles::isUnsimulated))
        .map(
            volume ->
                "volume \"%s\" needs a ClusterTrustBundle or a pod certificate, which hollow nodes do not check"
                    .formatted(volume.name()))
        .toList();
  }

  private static boolean isUnsimulated(VolumeProjection source) {
    return source.podCertificate().isPresent()
        || (source.clusterTrustBundle().isPresent()
            && !source.clusterTrustBundle().optional().orElse(false));
  }

  private static List<Volume> mountedBy(Pod pod) {
    return neededBy(
        Stream.concat(pod.spec().initContainers().stream(), pod.spec().containers().stream()), pod);
  }

  static List<Use> uses(Pod pod, Container container) {
    return neededBy(Stream.of(container), pod).stream()
        .flatMap(volume -> sources(volume).stream())
        .flatMap(source -> Use.in(pod, source.configMap(), source.secret()).stream())
        .toList();
  }

  static List<Volume> neededBy(Stream<Container> containers, Pod pod) {
    Set<String> mounted =
        containers
            .flatMap(container -> container.volumeMounts().stream())
            .map(VolumeMount::name)
            .filter(name -> !name.startsWith(API_ACCESS))
            .collect(Collectors.toSet());
    return mounted.isEmpty()
        ? List.of()
        : pod.spec().volumes().stream().filter(volume -> mounted.contains(volume.name())).toList();
  }

  static List<VolumeProjection> sources(Volume volume) {
    // The other types of volumes have the fields of a projection.
    return volume.projected().isPresent()
        ? volume.projected().sources()
        : List.of(VolumeProjection.of(volume.json()));
  }

  /// Returns the files by their path in the volume.
  Map<String, File> files() {
    return files;
  }

  private void project(Use use) {
    Optional<PodData.Decoded> object = data.of(use.reference());
    if (object.isEmpty()) {
      fail(use, use.reference().notFound());
      return;
    }
    Map<String, byte[]> values = object.get().files();
    List<KeyToPath> items = use.selector().items();
    if (items.isEmpty()) {
      values.forEach((key, content) -> put(key, new File(content, defaultMode)));
    }
    List<String> missing = new ArrayList<>();
    for (KeyToPath item : items) {
      String key = item.key();
      Optional.ofNullable(values.get(key))
          .ifPresentOrElse(
              content -> add(item.path(), item.mode(), content), () -> missing.add(key));
    }
    if (!missing.isEmpty()) {
      fail(use, use.reference().noKeyForFile(missing.getFirst()));
    }
  }

  private void fail(Use use, String message) {
    if (!use.isOptional()) {
      errors.add(message);
    }
  }

  private void add(String path, Optional<Integer> mode, byte[] content) {
    put(path, new File(content, mode.orElse(defaultMode)));
  }

  private void put(String path, File file) {
    data.limit().spend(path.length());
    files.put(path, file);
  }
}
