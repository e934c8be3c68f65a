package io.binnacle.apis.apps;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.AnnotationRules;
import io.binnacle.apis.core.podspec.PodTemplateRules;
import io.binnacle.apis.core.podspec.ReplicaCountRules;
import io.binnacle.apis.core.volume.PersistentVolumeClaimRules;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Validates StatefulSets, as `ValidateStatefulSet`, `ValidateStatefulSetUpdate` and
/// `ValidateStatefulSetStatusUpdate` do. Pure.
final class StatefulSetRules implements KindRules {
  private static final List<String> MUTABLE_FIELDS =
      List.of(
          "replicas",
          "template",
          "updateStrategy",
          "minReadySeconds",
          "ordinals",
          "revisionHistoryLimit",
          "persistentVolumeClaimRetentionPolicy");

  @Override
  public void validateCreate(ValidatedField object) {
    checkSpec(object.field("spec"), Optional.empty(), /* validateTemplate= */ true);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    // The template is not checked if the stored StatefulSet is invalid, so that an update can keep
    // the stored errors.
    List<FieldError> storedErrors = new ArrayList<>();
    checkSpec(
        object.other(old).collectingErrorsIn(storedErrors).field("spec"),
        Optional.of(old),
        /* validateTemplate= */ true);
    checkSpec(object.field("spec"), Optional.of(old), storedErrors.isEmpty());
    ValidatedField oldSpec = object.other(old).field("spec");
    if (object.has(VersionChange.STATEFUL_SET_ERRORS_BY_FIELD)) {
      checkImmutableFields(object.field("spec"), oldSpec);
    } else {
      checkOnlyMutableFieldsChange(object.field("spec"), oldSpec.object());
    }
  }

  private static void checkImmutableFields(ValidatedField spec, ValidatedField oldSpec) {
    spec.field("selector").requireUnchanged(oldSpec.field("selector"));
    GoStruct.PVC.requireUnchanged(
        spec.field("volumeClaimTemplates"), oldSpec.field("volumeClaimTemplates"));
    spec.field("serviceName").requireUnchangedString(oldSpec.field("serviceName"));
    spec.field("podManagementPolicy").requireUnchangedEnum(oldSpec.field("podManagementPolicy"));
  }

  private static void checkOnlyMutableFieldsChange(ValidatedField spec, ObjectValue stored) {
    ObjectValue newSpec = spec.object();
    ObjectValue oldSpec = stored;
    for (String name : MUTABLE_FIELDS) {
      newSpec = newSpec.without(name);
      oldSpec = oldSpec.without(name);
    }
    if (!newSpec.equals(oldSpec)) {
      spec.reportForbidden(
          "updates to statefulset spec for fields other than 'replicas', 'ordinals',"
              + " 'template', 'updateStrategy', 'revisionHistoryLimit',"
              + " 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden");
    }
  }

  private static void checkSpec(
      ValidatedField spec, Optional<ObjectValue> old, boolean validateTemplate) {
    ValidatedField management = spec.field("podManagementPolicy");
    if (management.requireNonEmpty() && !management.isOneOf("OrderedReady", "Parallel")) {
      management.reportInvalidEnum("must be 'OrderedReady' or 'Parallel'");
    }
    checkStrategy(
        spec.field("updateStrategy"),
        spec.isEnabled(FeatureGate.STATEFUL_SET_RECREATE_STRATEGY)
            || old.filter(set -> set.hasTextAt("Recreate", "spec", "updateStrategy", "type"))
                .isPresent());
    ValidatedField retention = spec.field("persistentVolumeClaimRetentionPolicy");
    if (retention.isPresent()) {
      retention.field("whenDeleted").requireOneOf(List.of("Retain", "Delete"));
      retention.field("whenScaled").requireOneOf(List.of("Retain", "Delete"));
    }
    if (old.isEmpty()) {
      for (ValidatedField claim : spec.field("volumeClaimTemplates").items()) {
        PersistentVolumeClaimRules.checkSpec(claim.field("spec"));
      }
    }
    spec.field("replicas").requireNotNegative();
    spec.field("minReadySeconds").requireNotNegative();
    spec.field("ordinals", "start").requireNotNegative();
    ValidatedField service = spec.field("serviceName");
    if (old.isEmpty() && !service.isEmpty()) {
      service.check(NameRules::dnsLabel);
    }
    ValidatedField selector = spec.field("selector");
    ControllerTemplateRules.checkSelector(selector, "statefulset");
    ValidatedField template = spec.field("template");
    if (SelectorRules.isValid(selector)) {
      ControllerTemplateRules.checkMatch(selector, template);
      // The template may mount the claims, which the controller adds to each pod as volumes.
      // No stored template is known to be valid, since what was validated had these volumes.
      checkTemplate(
          spec.knowingValid(ObjectValue.empty())
              .withField("template", templateWithClaimVolumes(spec))
              .field("template"),
          old,
          validateTemplate);
    } else {
      // Upstream gives no reason.
      selector.reportInvalid("");
    }
    PodTemplateRules.requireAlwaysRestart(template, "StatefulSet");
  }

  private static void checkTemplate(
      ValidatedField template, Optional<ObjectValue> old, boolean validateTemplate) {
    if (validateTemplate) {
      ControllerTemplateRules.checkTemplate(template, old);
    }
    // Upstream validates the labels and annotations a second time.
    ValidatedField annotations =
        template.field("metadata", "annotations").withPath(template.path() + ".annotations");
    SelectorRules.checkLabels(
        template.field("metadata", "labels").withPath(template.path() + ".labels"));
    AnnotationRules.checkKeysAndSize(annotations);
    boolean allowInvalidDeletionCost = false;
    AnnotationRules.checkValues(annotations, template.field("spec"), allowInvalidDeletionCost);
  }

  /// Returns the pod template with a volume for each volume claim template of the StatefulSet, and
  /// without `hostname` and `subdomain`, which the controller overwrites.
  private static ObjectValue templateWithClaimVolumes(ValidatedField spec) {
    ObjectValue template = spec.field("template").object();
    ObjectValue pod = template.object("spec").orElse(ObjectValue.empty());
    pod = pod.without("hostname").without("subdomain");
    Set<String> names = new HashSet<>();
    List<Value> volumes = new ArrayList<>();
    for (ValidatedField claim : spec.field("volumeClaimTemplates").items()) {
      String name = claim.field("metadata", "name").text();
      if (names.add(name)) {
        volumes.add(
            ObjectValue.builder()
                .put("name", name)
                .put("persistentVolumeClaim", ObjectValue.of("claimName", Value.of(name)))
                .build());
      }
    }
    if (!names.isEmpty()) {
      for (Value volume : pod.items("volumes")) {
        if (!names.contains(((ObjectValue) volume).text("name").orElse(""))) {
          volumes.add(volume);
        }
      }
      pod = pod.with("volumes", new ListValue(volumes));
    }
    return template.has("spec") ? template.with("spec", pod) : template;
  }

  private static void checkStrategy(ValidatedField strategy, boolean allowsRecreate) {
    ValidatedField rolling = strategy.field("rollingUpdate");
    String type = strategy.field("type").text();
    switch (allowsRecreate && type.equals("Recreate") ? "OnDelete" : type) {
      case "" -> strategy.reportRequired();
      case "OnDelete" -> {
        if (rolling.isPresent()) {
          rolling.reportInvalid(
              "only allowed for updateStrategy 'RollingUpdate'",
              GoStruct.ROLLING_UPDATE_STATEFUL_SET_STRATEGY.toJson(rolling));
        }
      }
      case "RollingUpdate" -> {
        rolling.field("partition").requireNotNegative();
        ValidatedField unavailable = rolling.field("maxUnavailable");
        if (unavailable.isPresent()) {
          RollingUpdateRules.checkCount(unavailable);
          if (RollingUpdateRules.number(unavailable) == 0) {
            unavailable.reportInvalid("cannot be 0");
          }
          RollingUpdateRules.checkAtMost100Percent(unavailable);
        }
      }
      default ->
          strategy.reportInvalid(
              allowsRecreate
                  ? "must be 'RollingUpdate', 'OnDelete', or 'Recreate'"
                  : "must be 'RollingUpdate' or 'OnDelete'",
              GoStruct.STATEFUL_SET_UPDATE_STRATEGY.toJson(strategy));
    }
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField status = object.field("status");
    ReplicaCountRules.checkNotNegative(
        status,
        "replicas",
        "readyReplicas",
        "currentReplicas",
        "updatedReplicas",
        "availableReplicas",
        "observedGeneration",
        "collisionCount");
    ReplicaCountRules.checkAtMost(
        status,
        "replicas",
        "status.replicas",
        "readyReplicas",
        "currentReplicas",
        "updatedReplicas",
        "availableReplicas");
    ReplicaCountRules.checkAtMost(
        status, "readyReplicas", "status.readyReplicas", "availableReplicas");
    RollingUpdateRules.checkCollisionCount(status, old);
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    if (object.has(VersionChange.DECLARED_METADATA_RULES)) {
      DeclarativeValidation.requireImmutable(object, old, "spec", "selector");
      for (String field : List.of("volumeClaimTemplates", "serviceName", "podManagementPolicy")) {
        DeclarativeValidation.checkImmutable(object, old, "spec", field);
      }
    }
  }
}
