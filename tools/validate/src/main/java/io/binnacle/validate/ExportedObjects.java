package io.binnacle.validate;

import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.manifests.ClusterDump;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Separates what users have written from what their cluster has added, in the output of `kubectl
/// get`.
final class ExportedObjects {
  private static final List<String> JOB_LABELS =
      List.of(
          "controller-uid",
          "job-name",
          "batch.kubernetes.io/controller-uid",
          "batch.kubernetes.io/job-name");

  private ExportedObjects() {}

  /// Leaves out the exported objects that Kubernetes creates itself.
  static List<ManifestObject> withoutGenerated(
      List<ManifestObject> objects, ResourceCatalog builtIn) {
    Set<ObjectKey> servicesWithSelectors =
        objects.stream()
            .filter(
                object -> object.is("Service") && object.value().at("spec", "selector").isPresent())
            .map(service -> new ObjectKey(service.namespace(), service.name()))
            .collect(Collectors.toSet());
    return ClusterDump.withoutControlPlane(objects, builtIn).stream()
        .filter(object -> !object.isExported() || !isGenerated(object, servicesWithSelectors))
        .toList();
  }

  private static boolean isGenerated(ManifestObject object, Set<ObjectKey> servicesWithSelectors) {
    ObjectValue value = object.value();
    return switch (object.groupKind()) {
      case "Event", "Event.events.k8s.io" -> true;
      case "ServiceCIDR.networking.k8s.io" -> object.name().equals("kubernetes");
      case "Endpoints" ->
          servicesWithSelectors.contains(new ObjectKey(object.namespace(), object.name()))
              || value.hasTextAt(
                  "endpoint-controller",
                  "metadata",
                  "labels",
                  "endpoints.kubernetes.io/managed-by");
      case "EndpointSlice.discovery.k8s.io" ->
          value
              .text("metadata", "labels", "endpointslice.kubernetes.io/managed-by")
              .orElse("")
              .endsWith("-controller.k8s.io");
      // A StatefulSet may own a claim, but does not replace it.
      case "PersistentVolumeClaim" -> hasController(object, "Pod"::equals);
      default ->
          hasController(
              object, kind -> kind.equals("Pod") || DependentObjects.WORKLOADS.contains(kind));
    };
  }

  private static boolean hasController(ManifestObject object, Predicate<String> groupKind) {
    return object.value().objects("metadata", "ownerReferences").stream()
        .anyMatch(
            owner -> owner.flag("controller") && groupKind.test(object.with(owner).groupKind()));
  }

  /// Returns an object without what a server has set and would not accept in a new one.
  static ObjectValue asManifest(ManifestObject exported) {
    ObjectValue value = exported.forApply().without("status");
    return switch (exported.groupKind()) {
      case "Job.batch" -> value.flag("spec", "manualSelector") ? value : withoutSelector(value);
      case "Pod" -> value.withoutAt("spec", "ephemeralContainers");
      case "Service" ->
          value.hasTextAt("None", "spec", "clusterIP")
              ? value
              : value.withoutAt("spec", "clusterIP").withoutAt("spec", "clusterIPs");
      default -> value;
    };
  }

  /// Returns a manifest with what the server has set in the stored object and requires again.
  static ObjectValue asReplacement(ManifestObject object, ObjectValue stored) {
    ObjectValue value = copy(stored, object.value(), "metadata", "resourceVersion");
    if (object.is("Job.batch") && !value.flag("spec", "manualSelector")) {
      value = copy(stored, value, "spec", "selector");
      for (String label : JOB_LABELS) {
        value = copy(stored, value, "spec", "template", "metadata", "labels", label);
      }
    }
    return value;
  }

  /// Leaves a field that the target has as it is.
  private static ObjectValue copy(ObjectValue source, ObjectValue target, String... path) {
    return target
        .at(path)
        .or(() -> source.at(path))
        .map(value -> target.withAt(value, path))
        .orElse(target);
  }

  private static ObjectValue withoutSelector(ObjectValue job) {
    ObjectValue plain = job.withoutAt("spec", "selector");
    for (String label : JOB_LABELS) {
      plain = plain.withoutAt("spec", "template", "metadata", "labels", label);
    }
    return plain;
  }
}
