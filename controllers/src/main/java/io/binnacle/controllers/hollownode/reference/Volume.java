package io.binnacle.controllers.hollownode.reference;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.controllers.hollownode.reference.Reference.Lookup;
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
  private final long defaultMode;

  /// The content and the permission bits of a file.
  @SuppressWarnings("ArrayRecordComponent") // Never changed or compared.
  record File(byte[] content, long mode) {}

  /// @param volume the volume in the `spec` of the pod
  Volume(ObjectValue pod, ObjectValue volume, Lookup objects) {
    this.defaultMode =
        volume.names().stream()
            .flatMap(type -> volume.integer(type, "defaultMode").stream())
            .findFirst()
            .orElse(DEFAULT_MODE);
    for (ObjectValue source : sources(volume)) {
      Use.in(pod, source, "").ifPresent(use -> project(use, objects));
      for (ObjectValue item : source.objects("downwardAPI", "items")) {
        DownwardApi.value(pod, ObjectValue.empty(), item)
            .ifPresent(value -> add(item, value.getBytes(StandardCharsets.UTF_8)));
      }
      source
          .object("serviceAccountToken")
          .ifPresent(token -> add(token, TOKEN.getBytes(StandardCharsets.UTF_8)));
    }
  }

  /// Returns the message of the `FailedMount` Event for each volume that cannot be set up. Like the
  /// kubelet, ignores the volumes that no container mounts.
  public static List<String> mountErrors(ObjectValue pod, Lookup objects) {
    List<String> messages = new ArrayList<>();
    for (ObjectValue volume : pod.objects("spec", "volumes")) {
      boolean isNeeded =
          Stream.of("initContainers", "containers")
              .flatMap(field -> pod.objects("spec", field).stream())
              .anyMatch(container -> needs(container, volume));
      Set<String> errors = isNeeded ? new Volume(pod, volume, objects).errors : Set.of();
      if (!errors.isEmpty()) {
        messages.add(
            "MountVolume.SetUp failed for volume \"%s\" : %s"
                .formatted(volume.text("name").orElse(""), AggregateError.message(errors)));
      }
    }
    return messages;
  }

  static List<Use> uses(ObjectValue pod, ObjectValue container) {
    return pod.objects("spec", "volumes").stream()
        .filter(volume -> needs(container, volume))
        .flatMap(volume -> sources(volume).stream())
        .flatMap(source -> Use.in(pod, source, "").stream())
        .toList();
  }

  private static boolean needs(ObjectValue container, ObjectValue volume) {
    String name = volume.text("name").orElse("");
    return !name.startsWith(API_ACCESS)
        && container.objects("volumeMounts").stream()
            .anyMatch(each -> each.hasTextAt(name, "name"));
  }

  private static List<ObjectValue> sources(ObjectValue volume) {
    return volume.has("projected") ? volume.objects("projected", "sources") : List.of(volume);
  }

  /// Returns the files by their path in the volume.
  Map<String, File> files() {
    return files;
  }

  private void project(Use use, Lookup objects) {
    Optional<ObjectValue> object = objects.find(use.reference());
    if (object.isEmpty()) {
      fail(use, use.reference().notFound());
      return;
    }
    Map<String, byte[]> data = use.reference().allData(object.get());
    List<ObjectValue> items = use.selector().objects("items");
    if (items.isEmpty()) {
      data.forEach((key, content) -> files.put(key, new File(content, defaultMode)));
    }
    List<String> missing = new ArrayList<>();
    for (ObjectValue item : items) {
      String key = item.text("key").orElse("");
      Optional.ofNullable(data.get(key))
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
    files.put(
        item.text("path").orElse(""), new File(content, item.integer("mode").orElse(defaultMode)));
  }
}
