package io.binnacle.controllers.hollownode.reference;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.controllers.hollownode.reference.Reference.Use;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The files of a `configMap`, `secret`, `downwardAPI` or `projected` volume. Volumes of other
/// types are empty. Confined to one thread.
public final class Volume {
  private static final long DEFAULT_MODE = 0644;

  /// The volume that admission adds to nearly every pod. It is neither checked nor remembered, so
  /// that pods without references of their own cost nothing.
  private static final String API_ACCESS = "kube-api-access-";

  /// A hollow pod cannot call the API, so no real token is issued for it.
  private static final String TOKEN = "simulated-token";

  private final Map<String, File> files = new TreeMap<>();
  private final Set<String> errors = new LinkedHashSet<>();
  private final PodData data;
  private final long defaultMode;

  /// The content and the permission bits of a file.
  @SuppressWarnings("ArrayRecordComponent") // Never changed or compared.
  record File(byte[] content, long mode) {}

  /// @param volume the volume in the `spec` of the pod
  /// @throws PodDataLimit.Exceeded if the files are too many or too large
  Volume(ObjectValue pod, ObjectValue volume, PodData data) {
    this.data = data;
    this.defaultMode =
        volume.names().stream()
            .flatMap(type -> volume.integer(type, "defaultMode").stream())
            .findFirst()
            .orElse(DEFAULT_MODE);
    for (ObjectValue source : sources(volume)) {
      Use.in(pod, source, "").ifPresent(this::project);
      for (ObjectValue item : source.objects("downwardAPI", "items")) {
        DownwardApi.value(pod, ObjectValue.empty(), item, data.limit())
            .ifPresent(value -> add(item, value.getBytes(StandardCharsets.UTF_8)));
      }
      source
          .object("serviceAccountToken")
          .ifPresent(token -> add(token, TOKEN.getBytes(StandardCharsets.UTF_8)));
    }
  }

  /// Returns the message of the `FailedMount` Event for each volume that cannot be set up. Like the
  /// kubelet, ignores the volumes that no container mounts.
  public static List<String> mountErrors(ObjectValue pod, PodData data) {
    Stream<ObjectValue> containers =
        Stream.of("initContainers", "containers")
            .flatMap(field -> pod.objects("spec", field).stream());
    List<String> messages = new ArrayList<>();
    for (ObjectValue volume : neededBy(containers, pod)) {
      String failure =
          "MountVolume.SetUp failed for volume \"%s\" : ".formatted(volume.text("name").orElse(""));
      try {
        Set<String> errors = new Volume(pod, volume, data).errors;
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

  static List<Use> uses(ObjectValue pod, ObjectValue container) {
    return neededBy(Stream.of(container), pod).stream()
        .flatMap(volume -> sources(volume).stream())
        .flatMap(source -> Use.in(pod, source, "").stream())
        .toList();
  }

  private static List<ObjectValue> neededBy(Stream<ObjectValue> containers, ObjectValue pod) {
    Set<String> mounted =
        containers
            .flatMap(container -> container.objects("volumeMounts").stream())
            .flatMap(mount -> mount.text("name").stream())
            .filter(name -> !name.startsWith(API_ACCESS))
            .collect(Collectors.toSet());
    return pod.objects("spec", "volumes").stream()
        .filter(volume -> mounted.contains(volume.text("name").orElse("")))
        .toList();
  }

  private static List<ObjectValue> sources(ObjectValue volume) {
    return volume.has("projected") ? volume.objects("projected", "sources") : List.of(volume);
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
    List<ObjectValue> items = use.selector().objects("items");
    if (items.isEmpty()) {
      values.forEach((key, content) -> put(key, new File(content, defaultMode)));
    }
    List<String> missing = new ArrayList<>();
    for (ObjectValue item : items) {
      String key = item.text("key").orElse("");
      Optional.ofNullable(values.get(key))
          .ifPresentOrElse(content -> add(item, content), () -> missing.add(key));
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

  private void add(ObjectValue item, byte[] content) {
    put(item.text("path").orElse(""), new File(content, item.integer("mode").orElse(defaultMode)));
  }

  private void put(String path, File file) {
    data.limit().spend(path.length());
    files.put(path, file);
  }
}
