package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.meta.CsiVolume;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.MigratedPlugin;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Represents the attachable volumes that a pod specifies without a PVC as PersistentVolumes, which
/// are not stored. Those of migrated plugins become CSI volumes.
final class InlineVolumes {
  private InlineVolumes() {}

  static List<ObjectValue> of(ObjectValue pod) {
    return pod.objects("spec", "volumes").stream()
        .flatMap(volume -> asPersistentVolume(volume, ObjectMeta.namespace(pod)).stream())
        .toList();
  }

  /// Whether a PersistentVolume comes from this class.
  static boolean isInline(ObjectValue volume) {
    return ObjectMeta.uid(volume).isEmpty();
  }

  private static Optional<ObjectValue> asPersistentVolume(ObjectValue volume, String namespace) {
    if (volume.has("iscsi") || volume.has("fc")) {
      return Optional.of(named(volume.text("name").orElse(""), volume));
    }
    return MigratedPlugin.ofSource(volume).flatMap(plugin -> migrate(plugin, volume, namespace));
  }

  private static ObjectValue named(String name, ObjectValue spec) {
    return ObjectValue.of("spec", spec).withAt(Value.of(name), "metadata", "name");
  }

  private static Optional<ObjectValue> migrate(
      MigratedPlugin plugin, ObjectValue volume, String namespace) {
    ObjectValue source = volume.object(plugin.source()).orElse(ObjectValue.empty());
    ObjectValue inTree =
        named(volume.text("name").orElse(""), volume)
            .withAt(Value.of(namespace), "spec", "claimRef", "namespace");
    return CsiVolume.of(inTree)
        .map(
            csi ->
                named(
                    nameOf(plugin, csi, source),
                    ObjectValue.builder()
                        .put("accessModes", ListValue.of(Value.of(accessMode(plugin, source))))
                        .put("csi", csiSource(plugin, csi, source, namespace))
                        .build()));
  }

  /// Returns the name that Events show.
  private static String nameOf(MigratedPlugin plugin, CsiVolume csi, ObjectValue source) {
    return switch (plugin.source()) {
      case "azureDisk", "azureFile" -> csi.handle();
      default -> csi.driver() + "-" + source.text("pdName").orElse(csi.handle());
    };
  }

  private static String accessMode(MigratedPlugin plugin, ObjectValue source) {
    return switch (plugin.source()) {
      case "azureFile" -> "ReadWriteMany";
      case "gcePersistentDisk", "portworxVolume" ->
          source.flag("readOnly") ? "ReadOnlyMany" : "ReadWriteOnce";
      default -> "ReadWriteOnce";
    };
  }

  private static ObjectValue csiSource(
      MigratedPlugin plugin, CsiVolume volume, ObjectValue source, String namespace) {
    ObjectValue.Builder csi =
        ObjectValue.builder()
            .put("driver", volume.driver())
            .put("volumeHandle", volume.handle())
            .put("readOnly", source.flag("readOnly") && !plugin.source().equals("portworxVolume"))
            .put("volumeAttributes", attributes(plugin, source));
    source.text("fsType").ifPresent(type -> csi.put("fsType", type));
    source
        .text("secretName")
        .map(name -> ObjectValue.builder().put("name", name).put("namespace", namespace).build())
        .ifPresent(secret -> csi.put("nodeStageSecretRef", secret));
    return csi.build();
  }

  private static ObjectValue attributes(MigratedPlugin plugin, ObjectValue source) {
    ObjectValue.Builder attributes = ObjectValue.builder();
    int partition = FieldValues.number(source, "partition");
    switch (plugin.source()) {
      case "awsElasticBlockStore" -> attributes.put("partition", Integer.toString(partition));
      case "gcePersistentDisk" ->
          attributes.put("partition", partition == 0 ? "" : Integer.toString(partition));
      case "azureDisk" -> {
        attributes.put("kind", "Managed");
        source.text("cachingMode").ifPresent(mode -> attributes.put("cachingmode", mode));
        source.text("fsType").ifPresent(type -> attributes.put("fstype", type));
      }
      case "azureFile" -> attributes.put("sharename", source.text("shareName").orElse(""));
      case "vsphereVolume" ->
          source
              .text("storagePolicyName")
              .ifPresent(policy -> attributes.put("storagepolicyname", policy));
      default -> {}
    }
    return attributes.build();
  }
}
