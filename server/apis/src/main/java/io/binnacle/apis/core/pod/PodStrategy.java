package io.binnacle.apis.core.pod;

import static io.binnacle.apimachinery.value.ObjectValues.copyMember;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.schema.OmittedEmptyFields;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.PodLevelResources;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.UpdateStrategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The strategy for Pods: a new pod is Pending and has a QoS class; a scheduled pod is deleted
/// gracefully.
record PodStrategy(KindTraits traits, KubernetesFeatures features) implements Strategy {
  private static final List<String> CLAIM_STATUSES =
      List.of(
          "resourceClaimStatuses",
          "extendedResourceClaimStatus",
          "nodeAllocatableResourceClaimStatuses");

  /// The pod-level resources do not follow those that a LimitRange gives to the containers.
  @Override
  public ObjectValue withoutLateDefaults(ObjectValue defaulted, ObjectValue admitted) {
    return admitted
        .at("spec", "resources")
        .map(resources -> defaulted.withAt(resources, "spec", "resources"))
        .orElse(defaulted);
  }

  /// Before 1.38, the RuntimeClass plugin rejects even an empty `overhead`.
  @Override
  public ObjectValue forValidatingAdmission(ObjectValue object, OmittedEmptyFields emptyFields) {
    return VersionChange.EMPTY_OVERHEAD_IS_ABSENT.isIn(features)
        ? object
        : keepOmitted(object, emptyFields.restoreIn(object), "spec", "overhead");
  }

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    ObjectValue.Builder status = ObjectValue.builder().put("phase", "Pending");
    if (!object.items("spec", "schedulingGates").isEmpty()) {
      ObjectValue condition =
          ObjectValue.builder()
              .put("type", "PodScheduled")
              .put("status", "False")
              .put("lastProbeTime", NullValue.NULL)
              .put("lastTransitionTime", context.now().toString())
              .put("reason", "SchedulingGated")
              .put("message", "Scheduling is blocked due to non-empty scheduling gates")
              .build();
      status.put("conditions", ListValue.of(condition));
    }
    ObjectValue pod =
        withCompleteResources(
            AppArmorAnnotations.copyToFields(
                PodMatchLabelKeys.mergeIntoSelectors(object), context.warnings()));
    status.put(
        "qosClass",
        object
            .text("status", "qosClass")
            .filter(
                qos -> !qos.isEmpty() && !VersionChange.QOS_CLASS_ALWAYS_COMPUTED.isIn(features))
            .orElseGet(() -> QualityOfService.of(pod, features)));
    return traits.beginGeneration(pod).with("status", status.build());
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    return Strategy.super.prepareForUpdate(keepOmittedResources(object, old), old, context);
  }

  private ObjectValue withCompleteResources(ObjectValue pod) {
    return FeatureGate.POD_LEVEL_RESOURCES_FIX_DEFAULTING.isEnabledIn(features)
        ? pod.object("spec")
            .map(spec -> pod.with("spec", PodLevelResources.completeAfterAdmission(spec)))
            .orElse(pod)
        : pod;
  }

  /// Keeps the pod-level resources that an update omits: the client may not know the field.
  private ObjectValue keepOmittedResources(ObjectValue pod, ObjectValue old) {
    return FeatureGate.POD_LEVEL_RESOURCES_FIX_DEFAULTING.isEnabledIn(features)
        ? keepOmitted(pod, old, "spec", "resources")
        : pod;
  }

  private static ObjectValue keepOmitted(ObjectValue pod, ObjectValue old, String... path) {
    return pod.at(path).isPresent()
        ? pod
        : old.at(path).map(stored -> pod.withAt(stored, path)).orElse(pod);
  }

  @Override
  public ObjectValue prepareForStatus(ObjectValue object, ObjectValue old, WriteContext context) {
    ObjectValue changed =
        ObservedGenerations.keepOmitted(traits.keepAllButStatus(object, old), old);
    if (VersionChange.OMITTED_CLAIM_STATUSES_KEPT.isIn(features)) {
      for (String field : CLAIM_STATUSES) {
        // An empty list clears the field, but normalization has removed it from the object.
        boolean isCleared =
            context.submitted().at("status", field).equals(Optional.of(ListValue.of()));
        changed = isCleared ? changed : keepOmitted(changed, old, "status", field);
      }
    }
    Optional<Value> qosClass = old.at("status", "qosClass");
    boolean missing = changed.text("status", "qosClass").orElse("").isEmpty();
    return missing && qosClass.isPresent()
        ? changed.withAt(qosClass.get(), "status", "qosClass")
        : changed;
  }

  @Override
  public OptionalLong gracePeriod(ObjectValue object, OptionalLong requested) {
    boolean scheduled = !object.text("spec", "nodeName").orElse("").isEmpty();
    String phase = object.text("status", "phase").orElse("");
    if (!scheduled || phase.equals("Failed") || phase.equals("Succeeded")) {
      return OptionalLong.of(0);
    }
    long period =
        requested.orElseGet(
            () -> object.integer("spec", "terminationGracePeriodSeconds").orElse(0L));
    return OptionalLong.of(period < 0 ? 1 : period);
  }

  @Override
  public Optional<String> selectableField(ObjectValue object, String field) {
    return switch (field) {
      case "spec.hostNetwork" ->
          Optional.of(object.at("spec", "hostNetwork").equals(Optional.of(BoolValue.TRUE)) + "");
      case "status.podIP", "status.podIPs" ->
          Optional.of(
              object.items("status", "podIPs").stream()
                  .findFirst()
                  .flatMap(ip -> ip instanceof ObjectValue o ? o.text("ip") : Optional.empty())
                  .orElse(""));
      default -> Optional.empty();
    };
  }

  @Override
  public Optional<UpdateStrategy> updateThrough(String subresource) {
    return switch (subresource) {
      case "ephemeralcontainers" ->
          Optional.of(
              (object, old, _) ->
                  raiseGenerationIfSpecChanged(withEphemeralContainers(object, old), old));
      case "resize" ->
          Optional.of(
              (object, old, _) ->
                  raiseGenerationIfSpecChanged(
                      withCompleteResources(keepOmittedResources(withNewSizes(object, old), old)),
                      old));
      default -> Optional.empty();
    };
  }

  /// `/ephemeralcontainers` changes only the ephemeral containers of a pod.
  private static ObjectValue withEphemeralContainers(ObjectValue object, ObjectValue old) {
    Optional<Value> containers = object.at("spec", "ephemeralContainers");
    ObjectValue pod = withFieldManagersOf(old, object);
    return containers.isPresent()
        ? pod.withAt(containers.get(), "spec", "ephemeralContainers")
        : pod.withoutAt("spec", "ephemeralContainers");
  }

  /// Returns the stored object with the field managers of the changed one. A changed grace period
  /// is left for validation to reject.
  private static ObjectValue withFieldManagersOf(ObjectValue old, ObjectValue changed) {
    ObjectValue pod = ManagedFields.withEntries(old, new ListValue(ManagedFields.entries(changed)));
    return changed
        .at("metadata", "deletionGracePeriodSeconds")
        .map(seconds -> pod.withAt(seconds, "metadata", "deletionGracePeriodSeconds"))
        .orElse(pod);
  }

  /// `/resize` changes only the `resources` and `volumes` of a pod, and `resources` and
  /// `resizePolicy` of its containers. Other containers than the pod has are left for validation to
  /// refuse.
  private ObjectValue withNewSizes(ObjectValue object, ObjectValue old) {
    ObjectValue spec = old.object("spec").orElse(ObjectValue.empty());
    ObjectValue changed = object.object("spec").orElse(ObjectValue.empty());
    for (String list : List.of("containers", "initContainers")) {
      if (changed.items(list).size() != spec.items(list).size()) {
        return object;
      }
      if (!namesOf(changed, list).equals(namesOf(spec, list))) {
        spec = copyMember(spec, changed, list);
        continue;
      }
      List<Value> containers = new ArrayList<>();
      for (int i = 0; i < spec.items(list).size(); i++) {
        ObjectValue container = (ObjectValue) spec.items(list).get(i);
        ObjectValue wanted = (ObjectValue) changed.items(list).get(i);
        containers.add(
            copyMember(copyMember(container, wanted, "resources"), wanted, "resizePolicy"));
      }
      if (!containers.isEmpty()) {
        spec = spec.with(list, new ListValue(containers));
      }
    }
    if (FeatureGate.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING.isEnabledIn(features)) {
      spec = copyMember(spec, changed, "resources");
    }
    if (FeatureGate.IN_PLACE_POD_VERTICAL_SCALING_MEMORY_BACKED_VOLUMES.isEnabledIn(features)) {
      spec = copyMember(spec, changed, "volumes");
    }
    return withFieldManagersOf(old, object).with("spec", spec);
  }

  private static List<Optional<Value>> namesOf(ObjectValue spec, String list) {
    return spec.items(list).stream()
        .map(container -> ((ObjectValue) container).get("name"))
        .toList();
  }

  private static ObjectValue raiseGenerationIfSpecChanged(ObjectValue pod, ObjectValue old) {
    if (pod.get("spec").equals(old.get("spec"))) {
      return pod;
    }
    long generation = old.integer("metadata", "generation").orElse(0L);
    return pod.withAt(NumberValue.of(generation + 1), "metadata", "generation");
  }
}
