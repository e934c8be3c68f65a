package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// The pod that deletes all files on a volume.
final class RecyclerPod {
  static final String NAMESPACE = "default";
  private static final String NAME_PREFIX = "recycler-for-";
  private static final String IMAGE = "registry.k8s.io/build-image/debian-base:bookworm-v1.0.6";
  private static final String DELETE_FILES =
      "test -e /scrub && find /scrub -mindepth 1 -delete && test -z \"$(ls -A /scrub)\" || exit 1";

  /// How long the pod runs on a hollow node, which would otherwise never end it.
  private static final String HOLLOW_DURATION = "binnacle.io/duration";

  private static final long SECONDS_PER_GIBIBYTE = 30;
  private static final long GIBIBYTE = 1L << 30;

  private RecyclerPod() {}

  /// Whether a pod can delete the files on a volume. Upstream supports this for the same kinds of
  /// volumes only.
  static boolean canRecycle(ObjectValue volume) {
    return volume.at("spec", "hostPath").isPresent() || volume.at("spec", "nfs").isPresent();
  }

  static ObjectKey keyFor(ObjectValue volume) {
    return new ObjectKey(NAMESPACE, NAME_PREFIX + ObjectMeta.name(volume));
  }

  /// Returns the key of the volume that a pod recycles; empty for other pods.
  static Optional<ObjectKey> volumeOf(ObjectValue pod) {
    String name = ObjectMeta.name(pod);
    return name.startsWith(NAME_PREFIX) && ObjectMeta.namespace(pod).equals(NAMESPACE)
        ? Optional.of(new ObjectKey("", name.substring(NAME_PREFIX.length())))
        : Optional.empty();
  }

  static ObjectValue of(ObjectValue volume) {
    Optional<Value> directory = volume.at("spec", "hostPath", "path");
    ObjectValue.Builder source = ObjectValue.builder().put("name", "vol");
    directory.ifPresent(path -> source.put("hostPath", ObjectValue.of("path", path)));
    volume.at("spec", "nfs").ifPresent(nfs -> source.put("nfs", nfs));
    ObjectValue container =
        ObjectValue.builder()
            .put("name", "pv-recycler")
            .put("image", IMAGE)
            .put("command", ListValue.of(Value.of("/bin/sh")))
            .put("args", ListValue.of(Value.of("-c"), Value.of(DELETE_FILES)))
            .put(
                "volumeMounts",
                ListValue.of(
                    ObjectValue.builder().put("name", "vol").put("mountPath", "/scrub").build()))
            .build();
    long minimum = directory.isPresent() ? 60 : 300;
    long gibibytes = StorageFields.capacityOf(volume).amount().longValue() / GIBIBYTE;
    ObjectValue spec =
        ObjectValue.builder()
            .put(
                "activeDeadlineSeconds",
                Math.clamp(gibibytes * SECONDS_PER_GIBIBYTE, minimum, Integer.MAX_VALUE))
            .put("restartPolicy", "Never")
            .put("volumes", ListValue.of(source.build()))
            .put("containers", ListValue.of(container))
            .build();
    return ObjectValue.builder()
        .put("apiVersion", "v1")
        .put("kind", "Pod")
        .put(
            "metadata",
            ObjectValue.builder()
                .put("name", keyFor(volume).name())
                .put("annotations", ObjectValue.of(HOLLOW_DURATION, Value.of("1s")))
                .build())
        .put("spec", spec)
        .build();
  }
}
