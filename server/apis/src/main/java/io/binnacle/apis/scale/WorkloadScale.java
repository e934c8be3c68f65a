package io.binnacle.apis.scale;

import io.binnacle.apimachinery.apply.ReplicasOwners;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.metadata.FinalizerRules;
import io.binnacle.apimachinery.metadata.ObjectMetaRules;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.printing.TablePrinters;
import io.binnacle.kernel.catalog.ScaleConversion;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.PreconditionErrors;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.ScaleObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Converts a built-in workload to an `autoscaling/v1 Scale` and back. Pure.
///
/// @param resource the workload's resource, e.g. `apps/v1 deployments`
public record WorkloadScale(KubernetesVersion version, GroupVersionResource resource)
    implements ScaleConversion {
  public static final GroupVersionKind KIND = new GroupVersionKind("autoscaling", "v1", "Scale");

  public static final Supplier<TablePrinter> PRINTER =
      TablePrinters.of(
          WorkloadScale.class,
          scale ->
              PrintedObject.row(
                  scale.name(),
                  scale.number("spec", "replicas"),
                  scale.number("status", "replicas"),
                  scale.age()));

  @Override
  public ObjectValue show(ObjectValue stored) {
    return ScaleObjects.of(
        stored,
        stored.integer("spec", "replicas").orElse(0L),
        stored.integer("status", "replicas").orElse(0L),
        selector(stored));
  }

  @Override
  public ObjectValue showWithFieldManagers(ObjectValue stored) {
    return ReplicasOwners.inSpec(resource.apiVersion()).show(stored, show(stored));
  }

  @Override
  public ObjectValue merge(ObjectValue shown, ObjectValue stored) {
    String name = Metadata.name(stored);
    long replicas = shown.integer("spec", "replicas").orElse(0L);
    List<FieldError> errors = metadataErrors(shown, stored);
    if (replicas < 0) {
      errors.add(
          FieldError.invalid(
              "spec.replicas", Long.toString(replicas), "must be greater than or equal to 0"));
    }
    if (!errors.isEmpty()) {
      throw ApiErrors.invalid(KIND, name, errors);
    }
    checkUid(shown, stored, resource);
    ObjectValue scaled =
        ReplicasOwners.inSpec(resource.apiVersion())
            .update(stored.withAt(NumberValue.of(replicas), "spec", "replicas"), shown);
    return withVersionOf(shown, scaled);
  }

  private List<FieldError> metadataErrors(ObjectValue shown, ObjectValue stored) {
    if (VersionChange.SCALE_METADATA_IGNORED.isIn(version)) {
      // No other metadata of a Scale is stored.
      return new ArrayList<>(ObjectMetaRules.CommonErrors.of(version, shown).managedFields());
    }
    List<FieldError> errors =
        new ArrayList<>(
            ObjectMetaRules.errorsOnCreate(
                version,
                ObjectNameRule.DNS_SUBDOMAIN,
                /* namespaced= */ true,
                Metadata.inNamespace(shown, Metadata.text(stored, "namespace"))));
    errors.addAll(FinalizerRules.check(shown));
    return errors;
  }

  /// Checks that a Scale names no other object than the stored one.
  public static void checkUid(
      ObjectValue shown, ObjectValue stored, GroupVersionResource resource) {
    String uid = Metadata.uid(shown);
    if (!uid.isEmpty() && !uid.equals(Metadata.uid(stored))) {
      throw ApiErrors.conflict(
          new GroupVersionResource(
              resource.group(), resource.version(), resource.resource() + "/scale"),
          Metadata.name(stored),
          PreconditionErrors.difference("UID", uid, Metadata.uid(stored)));
    }
  }

  /// Returns the object with a Scale's resourceVersion, which makes the update conditional.
  public static ObjectValue withVersionOf(ObjectValue shown, ObjectValue scaled) {
    String version = Metadata.text(shown, "resourceVersion");
    return version.isEmpty()
        ? scaled.withoutAt("metadata", "resourceVersion")
        : scaled.withAt(Value.of(version), "metadata", "resourceVersion");
  }

  /// The selector as text: `a=b,c in (d,e)`, sorted by key.
  private static String selector(ObjectValue stored) {
    ObjectValue selector = stored.object("spec", "selector").orElse(ObjectValue.empty());
    // A ReplicationController has a plain map, in which these can be the keys of labels.
    boolean structured =
        selector.object("matchLabels").isPresent() || !selector.items("matchExpressions").isEmpty();
    return (structured ? LabelSelector.of(selector) : LabelSelector.ofLabels(selector)).toString();
  }
}
