package io.binnacle.manifests;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Adapts the objects of another cluster to one that lacks its machines and backends. Leaves
/// objects that were not exported as they are. Confined to one thread.
public final class ClusterDump {
  private static final Set<String> LEADER_LEASES =
      Set.of(
          "kube-controller-manager",
          "kube-scheduler",
          "cloud-controller-manager",
          "binnacle-hollow-nodes");

  private final List<ManifestObject> written;
  private final ResourceCatalog builtIn;
  private final Consumer<String> warnings;
  private final Set<String> aggregatedGroups = new HashSet<>();

  private ClusterDump(
      List<ManifestObject> written, ResourceCatalog builtIn, Consumer<String> warnings) {
    this.written = written;
    this.builtIn = builtIn;
    this.warnings = warnings;
    for (ManifestObject object : written) {
      if (object.isExported() && isAggregatedApi(object)) {
        aggregatedGroups.add(object.value().text("spec", "group").orElse(""));
      }
    }
  }

  /// Returns the objects to load.
  ///
  /// @param keepsWebhooks whether the server answers in place of admission webhooks
  static List<ManifestObject> adapt(
      List<ManifestObject> written,
      ResourceCatalog builtIn,
      boolean keepsWebhooks,
      Instant now,
      Consumer<String> warnings) {
    ExportTime export = ExportTime.of(written, now);
    ClusterDump dump = new ClusterDump(written, builtIn, warnings);
    List<ManifestObject> objects = new ArrayList<>();
    for (ManifestObject object : written) {
      if (dump.isComputed(object)) {
        continue;
      }
      if (!object.isExported()) {
        objects.add(object);
      } else if (isAggregatedApi(object) || (isWebhookConfiguration(object) && !keepsWebhooks)) {
        warnings.accept(object + " is skipped: its backend belongs to the original cluster");
      } else if (!belongsToServers(object)) {
        objects.add(object.with(dump.adapted(object, export)));
      }
    }
    List<ManifestObject> nodes = HollowCopies.missingNodes(objects);
    if (!nodes.isEmpty()) {
      warnings.accept(
          "the manifests lack %d of the Nodes that their Pods run on, such as %s; hollow nodes take their place"
              .formatted(nodes.size(), FieldError.quote(nodes.getFirst().name())));
    }
    objects.addAll(nodes);
    objects.addAll(HollowCopies.workloadFailures(written, export));
    if (lacksFieldManagers(written)) {
      warnings.accept(
          "the exported objects have no managedFields, so server-side apply and Helm will report"
              + " conflicts that the original cluster does not have; export them with"
              + " --show-managed-fields");
    }
    return objects;
  }

  /// Whether there are exported objects, and kubectl has omitted their `managedFields`.
  public static boolean lacksFieldManagers(List<ManifestObject> objects) {
    List<ManifestObject> exported = objects.stream().filter(ManifestObject::isExported).toList();
    return !exported.isEmpty()
        && exported.stream()
            .allMatch(each -> each.value().at("metadata", "managedFields").isEmpty());
  }

  /// Returns the objects without those that are computed, or that describe the control plane from
  /// which they were exported.
  public static List<ManifestObject> withoutControlPlane(
      List<ManifestObject> written, ResourceCatalog builtIn) {
    ClusterDump dump = new ClusterDump(written, builtIn, _ -> {});
    return written.stream()
        .filter(object -> !dump.isComputed(object))
        .filter(
            object -> !object.isExported() || isAggregatedApi(object) || !belongsToServers(object))
        .toList();
  }

  public static boolean isWebhookConfiguration(ManifestObject object) {
    return object.is("MutatingWebhookConfiguration.admissionregistration.k8s.io")
        || object.is("ValidatingWebhookConfiguration.admissionregistration.k8s.io");
  }

  public static boolean isAggregatedApi(ManifestObject object) {
    return object.is("APIService.apiregistration.k8s.io")
        && object.value().object("spec", "service").isPresent();
  }

  /// Whether `kubectl get` prints the object although the API server does not store it.
  private boolean isComputed(ManifestObject object) {
    String group = object.type().group();
    return object.is("ComponentStatus")
        || group.equals("metrics.k8s.io")
        || (aggregatedGroups.contains(group) && !builtIn.isBuiltIn(group));
  }

  /// Whether the object describes the original control plane; this one has its own.
  private static boolean belongsToServers(ManifestObject object) {
    ObjectValue labels = object.value().object("metadata", "labels").orElse(ObjectValue.empty());
    return switch (object.groupKind()) {
      case "APIService.apiregistration.k8s.io", "IPAddress.networking.k8s.io" -> true;
      case "Service", "Endpoints", "EndpointSlice.discovery.k8s.io" ->
          object.namespace().equals("default") && object.name().equals("kubernetes");
      case "Lease.coordination.k8s.io" ->
          object.namespace().equals("kube-system")
              && (LEADER_LEASES.contains(object.name())
                  || labels.has("apiserver.kubernetes.io/identity"));
      default -> false;
    };
  }

  private ObjectValue adapted(ManifestObject object, ExportTime export) {
    if (object.isCrd()) {
      return withoutConversionWebhook(object, withoutDeletion(object));
    }
    return switch (object.groupKind()) {
      case "Node" -> HollowCopies.node(object.value());
      case "Pod" -> HollowCopies.pod(object.value(), export);
      case "PersistentVolumeClaim" -> HollowCopies.claim(object.value(), export);
      default -> object.value();
    };
  }

  /// A CRD that is being deleted would be gone before its objects are loaded.
  private ObjectValue withoutDeletion(ManifestObject crd) {
    ObjectValue value = crd.value();
    if (!Metadata.isBeingDeleted(value)) {
      return value;
    }
    warnings.accept(crd + " was being deleted; it is loaded without its deletionTimestamp");
    List<Value> conditions =
        value.objects("status", "conditions").stream()
            .filter(condition -> !condition.hasTextAt("Terminating", "type"))
            .map(Value.class::cast)
            .toList();
    return value
        .withoutAt("metadata", "deletionTimestamp")
        .withoutAt("metadata", "deletionGracePeriodSeconds")
        .withAt(new ListValue(conditions), "status", "conditions");
  }

  /// Stores the objects in the version in which they were exported, which needs no conversion.
  private ObjectValue withoutConversionWebhook(ManifestObject crd, ObjectValue value) {
    if (!crd.hasConversionWebhook()) {
      return value;
    }
    warnings.accept(
        crd + " is loaded without its conversion webhook, which belongs to the original cluster");
    ObjectValue unconverted =
        value.withAt(ObjectValue.of("strategy", Value.of("None")), "spec", "conversion");
    String kind = crd.definedKind();
    return written.stream()
        .filter(object -> object.is(kind))
        .findFirst()
        .map(object -> withStorageVersion(unconverted, object.type().version()))
        .orElse(unconverted);
  }

  private static ObjectValue withStorageVersion(ObjectValue crd, String name) {
    List<Value> versions =
        crd.objects("spec", "versions").stream()
            .<Value>map(
                version -> version.with("storage", Value.of(version.hasTextAt(name, "name"))))
            .toList();
    return crd.withAt(new ListValue(versions), "spec", "versions")
        .withAt(ListValue.of(Value.of(name)), "status", "storedVersions");
  }
}
