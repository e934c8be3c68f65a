package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.PathRules;
import io.binnacle.apis.validation.SharedVolumeSourceRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Validates the volume source of a PersistentVolume, as `ValidatePersistentVolumeSpec` of
/// Kubernetes does.
final class PersistentVolumeSourceRules {
  /// The sources in the order in which upstream validates them.
  private static final List<String> SOURCES =
      List.of(
          "hostPath",
          "gcePersistentDisk",
          "awsElasticBlockStore",
          "glusterfs",
          "flocker",
          "nfs",
          "rbd",
          "quobyte",
          "cephfs",
          "iscsi",
          "cinder",
          "fc",
          "flexVolume",
          "azureFile",
          "vsphereVolume",
          "photonPersistentDisk",
          "portworxVolume",
          "azureDisk",
          "scaleIO",
          "local",
          "storageos",
          "csi");

  /// The required fields of each source.
  private static final Map<String, List<String>> REQUIRED_FIELDS =
      Map.ofEntries(
          Map.entry("gcePersistentDisk", List.of("pdName")),
          Map.entry("awsElasticBlockStore", List.of("volumeID")),
          Map.entry("glusterfs", List.of("endpoints", "path")),
          Map.entry("nfs", List.of("server", "path")),
          Map.entry("rbd", List.of("monitors", "image")),
          Map.entry("cephfs", List.of("monitors")),
          Map.entry("cinder", List.of("volumeID")),
          Map.entry("flexVolume", List.of("driver")),
          Map.entry("azureFile", List.of("secretName", "shareName")),
          Map.entry("vsphereVolume", List.of("volumePath")),
          Map.entry("photonPersistentDisk", List.of("pdID")),
          Map.entry("portworxVolume", List.of("volumeID")),
          Map.entry("scaleIO", List.of("gateway", "system", "volumeName")));

  private PersistentVolumeSourceRules() {}

  /// @param hasAffinity whether the volume has a node affinity
  static void check(ValidatedField spec, String name, boolean hasAffinity) {
    int found = 0;
    for (String member : SOURCES) {
      ValidatedField source = spec.field(member);
      if (!source.isPresent()) {
        continue;
      }
      // Upstream accepts a FlexVolume even if the volume already has another source.
      if (found > 0 && !member.equals("flexVolume")) {
        source
            // Upstream's spelling of `cephfs` differs here.
            .withPath(member.equals("cephfs") ? spec.path() + ".cephFS" : source.path())
            .reportForbidden("may not specify more than 1 volume type");
        continue;
      }
      found++;
      checkSource(member, source, name);
      if (member.equals("local") && !hasAffinity) {
        spec.field("nodeAffinity").reportRequired("Local volume requires node affinity");
      }
    }
    if (found == 0) {
      spec.reportRequired("must specify a volume type");
    }
  }

  private static void checkSource(String member, ValidatedField field, String name) {
    // Upstream reports errors of `gcePersistentDisk` at `persistentDisk`.
    ValidatedField source =
        member.equals("gcePersistentDisk")
            ? field.withPath(field.path().replace(member, "persistentDisk"))
            : field;
    REQUIRED_FIELDS
        .getOrDefault(member, List.of())
        .forEach(required -> source.field(required).requireNonEmpty());
    switch (member) {
      case "hostPath" -> checkHostPath(source);
      case "gcePersistentDisk", "awsElasticBlockStore" ->
          SharedVolumeSourceRules.checkPartition(source.field("partition"));
      case "glusterfs" -> checkEndpointsNamespace(source.field("endpointsNamespace"));
      case "nfs" -> SharedVolumeSourceRules.checkNfsPath(source.field("path"));
      case "iscsi" -> IscsiRules.check(source, name);
      case "fc" -> SharedVolumeSourceRules.checkFibreChannel(source);
      case "flexVolume" -> SharedVolumeSourceRules.checkFlexOptions(source.field("options"));
      case "cinder" -> checkSecret(source.field("secretRef"));
      case "quobyte" -> InTreeVolumeRules.checkQuobyte(source);
      case "flocker" -> InTreeVolumeRules.checkFlocker(source);
      case "azureDisk" -> SharedVolumeSourceRules.checkAzureDisk(source);
      case "local" -> {
        if (source.field("path").requireNonEmpty()) {
          PathRules.checkNoBacksteps(source.field("path"));
        }
      }
      case "storageos" -> {
        SharedVolumeSourceRules.checkStorageOsNames(source);
        checkSecret(source.field("secretRef"));
      }
      case "csi" -> checkCsi(source);
      default -> {}
    }
  }

  private static void checkEndpointsNamespace(ValidatedField namespace) {
    if (namespace.isPresent() && namespace.text().isEmpty()) {
      namespace.reportInvalid("if the endpointnamespace is set, it must be a valid namespace name");
    } else if (namespace.isPresent()) {
      namespace.check(NameRules::dnsLabel);
    }
  }

  private static void checkHostPath(ValidatedField source) {
    if (!source.field("path").requireNonEmpty()) {
      return;
    }
    PathRules.checkNoBacksteps(source.field("path"));
    SharedVolumeSourceRules.checkHostPathType(source.field("type"));
  }

  /// Whether a path is the root directory, however it is written.
  static boolean isRoot(String path) {
    return path.startsWith("/") && Path.of(path).normalize().equals(Path.of("/"));
  }

  private static void checkSecret(ValidatedField secret) {
    if (secret.isPresent()) {
      secret.field("name").requireNonEmpty();
      secret.field("namespace").requireNonEmpty();
    }
  }

  private static void checkCsi(ValidatedField source) {
    CsiDriverNameRules.check(source.field("driver"));
    source.field("volumeHandle").requireNonEmpty();
    for (String member :
        List.of(
            "controllerPublishSecretRef",
            "controllerExpandSecretRef",
            "nodePublishSecretRef",
            "nodeExpandSecretRef")) {
      ValidatedField secret = source.field(member);
      if (!secret.isPresent()) {
        continue;
      }
      secret.field("name").checkRequired(NameRules::dnsSubdomain);
      secret.field("namespace").checkRequired(NameRules::dnsLabel);
    }
  }
}
