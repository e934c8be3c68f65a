package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.common.MigratedPlugin;
import io.binnacle.controllers.common.claim.CsiVolume;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.CSIPersistentVolumeSource;
import io.binnacle.views.core.v1.ObjectReference;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeSpec;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Volume;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Represents the attachable volumes that a pod specifies without a PVC as PersistentVolumes, which
/// are not stored. Those of migrated plugins become CSI volumes.
final class InlineVolumes {
  private InlineVolumes() {}

  static List<PersistentVolume> of(Pod pod) {
    List<PersistentVolume> attachable = new ArrayList<>();
    for (Volume volume : pod.spec().volumes()) {
      // This runs for each change of a pod, and nearly every pod has a projected volume.
      if (!volume.projected().isPresent()) {
        asPersistentVolume(volume, pod.namespace()).ifPresent(attachable::add);
      }
    }
    return attachable;
  }

  /// Whether a PersistentVolume comes from this class.
  static boolean isInline(PersistentVolume volume) {
    return volume.uid().isEmpty();
  }

  private static Optional<PersistentVolume> asPersistentVolume(Volume volume, String namespace) {
    // A pod's volume has its source in the same fields as the spec of a PersistentVolume.
    PersistentVolume inTree =
        new PersistentVolume()
            .withName(volume.name())
            .withSpec(PersistentVolumeSpec.of(volume.json()));
    if (volume.iscsi().isPresent() || volume.fc().isPresent()) {
      return Optional.of(inTree);
    }
    return MigratedPlugin.ofSource(volume.json())
        .flatMap(plugin -> migrate(plugin, inTree, namespace));
  }

  private static Optional<PersistentVolume> migrate(
      MigratedPlugin plugin, PersistentVolume volume, String namespace) {
    ObjectValue source = volume.spec().json().object(plugin.source()).orElse(ObjectValue.empty());
    return CsiVolume.of(
            volume.withSpec(
                spec -> spec.withClaimRef(new ObjectReference().withNamespace(namespace))))
        .map(
            csi ->
                new PersistentVolume()
                    .withName(nameOf(plugin, csi, source))
                    .withSpec(
                        new PersistentVolumeSpec()
                            .withAccessModes(List.of(accessMode(plugin, source)))
                            .withCsi(csiSource(plugin, csi, source, namespace))));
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

  private static CSIPersistentVolumeSource csiSource(
      MigratedPlugin plugin, CsiVolume volume, ObjectValue source, String namespace) {
    CSIPersistentVolumeSource csi =
        new CSIPersistentVolumeSource()
            .withDriver(volume.driver())
            .withVolumeHandle(volume.handle())
            .withReadOnly(source.flag("readOnly") && !plugin.source().equals("portworxVolume"))
            .withVolumeAttributes(attributes(plugin, source))
            .withFsType(source.text("fsType").orElse(""));
    return source
        .text("secretName")
        .map(
            name ->
                csi.withNodeStageSecretRef(
                    secret -> secret.withName(name).withNamespace(namespace)))
        .orElse(csi);
  }

  private static Map<String, String> attributes(MigratedPlugin plugin, ObjectValue source) {
    Map<String, String> attributes = new LinkedHashMap<>();
    int partition = source.integer("partition").orElse(0L).intValue();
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
    return attributes;
  }
}
