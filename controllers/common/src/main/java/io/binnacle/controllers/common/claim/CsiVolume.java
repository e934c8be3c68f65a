package io.binnacle.controllers.common.claim;

import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.controllers.common.MigratedPlugin;
import io.binnacle.views.MapView;
import io.binnacle.views.core.v1.AzureFilePersistentVolumeSource;
import io.binnacle.views.core.v1.CSIPersistentVolumeSource;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeSpec;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A volume as its CSI driver knows it. For a migrated in-tree volume, the handle must be exactly
/// the one that the kubelet derives.
///
/// @param handle the driver's name for the volume
public record CsiVolume(String driver, String handle) {
  private static final Pattern EBS_URL = Pattern.compile("aws://[^/]*/+(vol-[^/]*)/*");
  private static final Pattern GCE_ZONE = Pattern.compile("([^-]*-[^-]*)-[^-]*");
  private static final Pattern AZURE_SECRET = Pattern.compile("azure-storage-account-(.+)-secret");

  /// Returns the CSI volume of a PersistentVolume; empty if no CSI driver handles it.
  public static Optional<CsiVolume> of(PersistentVolume volume) {
    CSIPersistentVolumeSource csi = volume.spec().csi();
    return csi.isPresent()
        ? Optional.of(new CsiVolume(csi.driver(), csi.volumeHandle()))
        : MigratedPlugin.of(volume.json()).flatMap(plugin -> migrate(plugin, volume));
  }

  private static Optional<CsiVolume> migrate(MigratedPlugin plugin, PersistentVolume volume) {
    PersistentVolumeSpec spec = volume.spec();
    Optional<String> handle =
        switch (plugin.source()) {
          case "awsElasticBlockStore" -> ebsHandle(spec.awsElasticBlockStore().volumeID());
          case "azureDisk" ->
              spec.azureDisk().kind().orElse("Managed").equals("Managed")
                  ? Optional.of(spec.azureDisk().diskURI())
                  : Optional.empty();
          case "azureFile" -> azureFileHandle(spec.azureFile(), volume);
          case "gcePersistentDisk" ->
              gceLocation(volume.labels())
                  .map(
                      location ->
                          "projects/UNSPECIFIED/%s/disks/%s"
                              .formatted(location, spec.gcePersistentDisk().pdName()));
          case "vsphereVolume" -> Optional.of(spec.vsphereVolume().volumePath());
          case "cinder" -> Optional.of(spec.cinder().volumeID());
          default -> Optional.of(spec.portworxVolume().volumeID());
        };
    return handle.map(found -> new CsiVolume(plugin.driver(), found));
  }

  private static Optional<String> ebsHandle(String id) {
    return id.startsWith("aws://") ? firstGroup(EBS_URL, id) : Optional.of(id);
  }

  private static Optional<String> firstGroup(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /// A disk in several zones is a regional disk; these zones must be in one region.
  private static Optional<String> gceLocation(MapView<String> labels) {
    String zones =
        labels
            .find("failure-domain.beta.kubernetes.io/zone")
            .filter(zone -> !zone.isEmpty())
            .or(() -> labels.find("topology.kubernetes.io/zone"))
            .filter(zone -> !zone.isEmpty())
            .orElse("UNSPECIFIED");
    if (!zones.contains("__")) {
      return Optional.of("zones/" + zones);
    }
    List<Optional<String>> regions =
        Stream.of(zones.split("__", -1))
            .map(zone -> firstGroup(GCE_ZONE, zone))
            .distinct()
            .toList();
    return regions.size() == 1
        ? regions.getFirst().map(region -> "regions/" + region)
        : Optional.empty();
  }

  private static Optional<String> azureFileHandle(
      AzureFilePersistentVolumeSource source, PersistentVolume volume) {
    String secret = source.secretName();
    Matcher account = AZURE_SECRET.matcher(secret);
    String prefix =
        String.join(
            "#",
            volume.annotation("kubernetes.io/azure-file-resource-group").orElse(""),
            account.find() ? account.group(1) : secret,
            source.shareName(),
            volume.name());
    return source
        .secretNamespace()
        .or(() -> Optional.of(volume.spec().claimRef().namespace()))
        .filter(namespace -> !namespace.isEmpty())
        .map(namespace -> prefix + "#" + namespace);
  }

  @Override
  public int hashCode() {
    return SeededHash.of(driver, handle);
  }
}
