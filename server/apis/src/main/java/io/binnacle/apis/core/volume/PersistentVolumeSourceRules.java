package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.PathRules;
import java.nio.file.Path;
import java.util.List;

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

  private static void checkSource(String member, ValidatedField source, String name) {
    switch (member) {
      case "glusterfs" -> {
        InTreeVolumeRules.check(member, source);
        checkEndpointsNamespace(source.field("endpointsNamespace"));
      }
      case "iscsi" -> IscsiRules.checkPersistent(source, name);
      case "cinder" -> {
        source.field("volumeID").requireNonEmpty();
        checkSecret(source.field("secretRef"));
      }
      case "local" -> {
        if (source.field("path").requireNonEmpty()) {
          PathRules.checkNoBacksteps(source.field("path"));
        }
      }
      case "storageos" -> {
        InTreeVolumeRules.checkStorageOsNames(source);
        checkSecret(source.field("secretRef"));
      }
      case "csi" -> checkCsi(source);
      default -> InTreeVolumeRules.check(member, source);
    }
  }

  private static void checkEndpointsNamespace(ValidatedField namespace) {
    if (namespace.isPresent() && namespace.text().isEmpty()) {
      namespace.reportInvalid("if the endpointnamespace is set, it must be a valid namespace name");
    } else if (namespace.isPresent()) {
      namespace.check(NameRules::dnsLabel);
    }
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
