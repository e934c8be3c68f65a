package io.binnacle.controllers.meta;

import io.binnacle.spi.value.ObjectValue;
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
  public static Optional<CsiVolume> of(ObjectValue volume) {
    return volume
        .object("spec", "csi")
        .map(
            csi ->
                new CsiVolume(csi.text("driver").orElse(""), csi.text("volumeHandle").orElse("")))
        .or(() -> MigratedPlugin.of(volume).flatMap(plugin -> migrate(plugin, volume)));
  }

  private static Optional<CsiVolume> migrate(MigratedPlugin plugin, ObjectValue volume) {
    ObjectValue source = volume.object("spec", plugin.source()).orElse(ObjectValue.empty());
    Optional<String> handle =
        switch (plugin.source()) {
          case "awsElasticBlockStore" -> source.text("volumeID").flatMap(CsiVolume::ebsHandle);
          case "azureDisk" ->
              source
                  .text("diskURI")
                  .filter(_ -> source.text("kind").orElse("Managed").equals("Managed"));
          case "azureFile" -> azureFileHandle(source, volume);
          case "gcePersistentDisk" ->
              gceLocation(ObjectMeta.labels(volume))
                  .map(
                      location ->
                          "projects/UNSPECIFIED/%s/disks/%s"
                              .formatted(location, source.text("pdName").orElse("")));
          case "vsphereVolume" -> source.text("volumePath");
          default -> source.text("volumeID");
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
  private static Optional<String> gceLocation(ObjectValue labels) {
    String zones =
        labels
            .text("failure-domain.beta.kubernetes.io/zone")
            .filter(zone -> !zone.isEmpty())
            .or(() -> labels.text("topology.kubernetes.io/zone"))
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

  private static Optional<String> azureFileHandle(ObjectValue source, ObjectValue volume) {
    String secret = source.text("secretName").orElse("");
    Matcher account = AZURE_SECRET.matcher(secret);
    String prefix =
        String.join(
            "#",
            ObjectMeta.annotation(volume, "kubernetes.io/azure-file-resource-group").orElse(""),
            account.find() ? account.group(1) : secret,
            source.text("shareName").orElse(""),
            ObjectMeta.name(volume));
    return source
        .text("secretNamespace")
        .or(() -> volume.text("spec", "claimRef", "namespace"))
        .filter(namespace -> !namespace.isEmpty())
        .map(namespace -> prefix + "#" + namespace);
  }
}
