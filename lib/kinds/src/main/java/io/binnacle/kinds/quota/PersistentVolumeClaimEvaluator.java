package io.binnacle.kinds.quota;

import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.kinds.volume.VolumeFields;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Evaluates PersistentVolumeClaims: their count and requested storage, in total and by storage
/// class.
final class PersistentVolumeClaimEvaluator implements Evaluator {
  private static final String COUNT = ObjectCountEvaluator.countName("persistentvolumeclaims");
  private static final String CLAIMS = "persistentvolumeclaims";
  private static final String STORAGE = "requests.storage";
  private static final String CLASS_INFIX = ".storageclass.storage.k8s.io/";

  @Override
  public boolean affectsUsage(AdmissionRequest request) {
    return switch (request.subresource()) {
      case "" -> request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE;
      // The status contains the allocated size, which changes while a volume is resized.
      case "status" -> request.operation() == Operation.UPDATE;
      default -> false;
    };
  }

  @Override
  public SortedSet<String> matchingResources(Set<String> names) {
    SortedSet<String> matching = new TreeSet<>();
    for (String name : names) {
      if (List.of(COUNT, CLAIMS, STORAGE).contains(name)
          || name.endsWith(CLASS_INFIX + CLAIMS)
          || name.endsWith(CLASS_INFIX + STORAGE)) {
        matching.add(name);
      }
    }
    return matching;
  }

  @Override
  public ResourceList usage(ObjectValue claim) {
    String storageClass = VolumeFields.className(PersistentVolumeClaim.of(claim));
    ResourceList used =
        ResourceList.none().with(CLAIMS, Quantity.of(1)).with(COUNT, Quantity.of(1));
    if (!storageClass.isEmpty()) {
      used = used.with(storageClass + CLASS_INFIX + CLAIMS, Quantity.of(1));
    }
    ResourceList requested = ResourceList.at(claim, "spec", "resources", "requests");
    if (!requested.has("storage")) {
      return used;
    }
    Quantity size = requested.quantity("storage");
    Quantity allocated = ResourceList.at(claim, "status", "allocatedResources").quantity("storage");
    Quantity charged = (allocated.compareTo(size) > 0 ? allocated : size).roundedUp();
    used = used.with(STORAGE, charged);
    return storageClass.isEmpty() ? used : used.with(storageClass + CLASS_INFIX + STORAGE, charged);
  }

  @Override
  public boolean matchesScope(QuotaScope scope, ObjectValue claim) {
    List<String> classes =
        Stream.of(
                claim.text("spec", "volumeAttributesClassName"),
                claim.text("status", "currentVolumeAttributesClassName"),
                claim.text("status", "modifyVolumeStatus", "targetVolumeAttributesClassName"))
            .flatMap(name -> name.stream())
            .filter(name -> !name.isEmpty())
            .distinct()
            .toList();
    return scope.name().equals("VolumeAttributesClass") && scope.matches(classes);
  }
}
