package io.binnacle.admission.node;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks whether a pod's volumes use service account tokens for an audience: projected volumes,
/// and volumes whose CSI driver requests such tokens.
record PodAudiences(ObjectReader objects) {
  private static final GroupVersionResource CLAIMS =
      GroupVersionResource.core("persistentvolumeclaims");
  private static final GroupVersionResource VOLUMES =
      GroupVersionResource.core("persistentvolumes");
  private static final GroupVersionResource DRIVERS =
      new GroupVersionResource("storage.k8s.io", "v1", "csidrivers");

  /// The CSI drivers that have replaced built-in types of volumes, by type.
  private static final Map<String, String> MIGRATED_DRIVERS =
      Map.of(
          "awsElasticBlockStore", "ebs.csi.aws.com",
          "azureDisk", "disk.csi.azure.com",
          "azureFile", "file.csi.azure.com",
          "gcePersistentDisk", "pd.csi.storage.gke.io",
          "cinder", "cinder.csi.openstack.org",
          "portworxVolume", "pxd.portworx.com",
          "vsphereVolume", "csi.vsphere.vmware.com");

  /// Whether a pod uses an audience.
  ///
  /// @param error why some volumes could not be checked; empty if all were
  record Result(boolean isUsed, String error) {}

  /// An object that a volume refers to does not exist.
  private static final class NotFoundException extends Exception {
    private static final long serialVersionUID = 1;

    NotFoundException(GroupVersionResource resource, String name) {
      super(resource.qualifiedResource() + " \"" + name + "\" not found");
    }
  }

  Result check(ObjectValue pod, String audience) throws SpiException {
    List<String> errors = new ArrayList<>();
    for (ObjectValue volume : pod.objects("spec", "volumes")) {
      try {
        if (isProjected(volume, audience) || isRequestedByDriver(pod, volume, audience)) {
          return new Result(/* isUsed= */ true, "");
        }
      } catch (NotFoundException missing) {
        errors.add(String.valueOf(missing.getMessage()));
      }
    }
    return new Result(/* isUsed= */ false, AggregateError.message(errors));
  }

  private static boolean isProjected(ObjectValue volume, String audience) {
    return volume.items("projected", "sources").stream()
        .anyMatch(
            source ->
                source instanceof ObjectValue object
                    && object
                        .object("serviceAccountToken")
                        .filter(token -> token.text("audience").orElse("").equals(audience))
                        .isPresent());
  }

  private boolean isRequestedByDriver(ObjectValue pod, ObjectValue volume, String audience)
      throws NotFoundException, SpiException {
    String driver = driver(pod, volume);
    return !driver.isEmpty()
        && get(DRIVERS, "", driver).items("spec", "tokenRequests").stream()
            .anyMatch(
                request ->
                    request instanceof ObjectValue object
                        && object.text("audience").orElse("").equals(audience));
  }

  /// The name of the CSI driver that mounts a volume; empty for none.
  private String driver(ObjectValue pod, ObjectValue volume)
      throws NotFoundException, SpiException {
    String namespace = pod.text("metadata", "namespace").orElse("");
    if (volume.object("ephemeral", "volumeClaimTemplate").isPresent()) {
      String podName = pod.text("metadata", "name").orElse("");
      return claimDriver(namespace, podName + "-" + volume.text("name").orElse(""));
    }
    Optional<String> claim = volume.text("persistentVolumeClaim", "claimName");
    return claim.isPresent() ? claimDriver(namespace, claim.get()) : sourceDriver(volume);
  }

  private String claimDriver(String namespace, String name) throws NotFoundException, SpiException {
    String volume = get(CLAIMS, namespace, name).text("spec", "volumeName").orElse("");
    return sourceDriver(get(VOLUMES, "", volume).object("spec").orElse(ObjectValue.empty()));
  }

  private static String sourceDriver(ObjectValue source) {
    return source
        .text("csi", "driver")
        .or(
            () ->
                source.names().stream()
                    .flatMap(type -> Optional.ofNullable(MIGRATED_DRIVERS.get(type)).stream())
                    .findFirst())
        .orElse("");
  }

  private ObjectValue get(GroupVersionResource resource, String namespace, String name)
      throws NotFoundException, SpiException {
    return objects
        .get(resource, new ObjectKey(namespace, name))
        .orElseThrow(() -> new NotFoundException(resource, name));
  }
}
