package io.binnacle.controllers.scheduler.configuration;

import static io.binnacle.controllers.scheduler.configuration.FieldChecks.duration;
import static io.binnacle.controllers.scheduler.configuration.FieldChecks.requireAtLeast;
import static io.binnacle.controllers.scheduler.configuration.FieldChecks.requireRange;
import static io.binnacle.controllers.scheduler.configuration.FieldChecks.requireUnique;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Validates the well-typed `args` of plugins as kube-scheduler does, and notes those that have no
/// effect here.
record PluginArgsRules(IgnoredFields ignored) {
  private static final String BY_SHAPE = "RequestedToCapacityRatio";

  void check(String plugin, ValidatedField args) {
    switch (plugin) {
      case "DefaultPreemption" -> checkPreemption(args);
      case "DynamicResources" -> {
        checkTimeout(args.field("filterTimeout"), Duration.ZERO);
        if (args.isEnabled(FeatureGate.DRA_DEVICE_BINDING_CONDITIONS)) {
          checkTimeout(args.field("bindingTimeout"), Duration.ofSeconds(1));
        } else {
          args.field("bindingTimeout")
              .forbidIfPresent("requires the feature gate DRADeviceBindingConditions");
        }
      }
      case "InterPodAffinity" -> requireRange(args.field("hardPodAffinityWeight"), 0, 100);
      case "NodeAffinity" -> NodeAffinityRules.check(args.field("addedAffinity"));
      case "NodeResourcesBalancedAllocation" -> checkBalance(args.field("resources"));
      case "NodeResourcesFit" -> checkFit(args);
      case "PodTopologySpread" -> checkSpread(args);
      case "VolumeBinding" -> {
        requireAtLeast(args.field("bindTimeoutSeconds"), 0);
        ValidatedField shape = args.field("shape");
        if (shape.isPresent() && !args.isEnabled(FeatureGate.STORAGE_CAPACITY_SCORING)) {
          shape.report("requires the feature gate StorageCapacityScoring");
        } else if (!shape.isEmpty()) {
          checkShape(shape);
        }
      }
      default -> ignored.add(args, "the plugin " + plugin + " has no arguments");
    }
  }

  private void checkPreemption(ValidatedField args) {
    requireDefault(args.field("minCandidateNodesPercentage"), 10);
    requireDefault(args.field("minCandidateNodesAbsolute"), 100);
  }

  private static void requireDefault(ValidatedField field, long value) {
    if (field.integer().orElse(value) != value) {
      field.reportInvalid("only the default, " + value + ", is supported");
    }
  }

  private void checkTimeout(ValidatedField timeout, Duration min) {
    if (duration(timeout).orElse(min).compareTo(min) < 0) {
      timeout.reportInvalid("must be at least " + GoDuration.format(min));
    }
  }

  private void checkBalance(ValidatedField resources) {
    requireUnique(resources.items(), resource -> resource.field("name").text());
    // A weight of 0 defaults to 1.
    resources.items().forEach(resource -> requireRange(resource.field("weight"), 0, 1));
  }

  private void checkFit(ValidatedField args) {
    args.field("ignoredResources").items().forEach(name -> name.check(NameRules::labelKey));
    for (ValidatedField group : args.field("ignoredResourceGroups").items()) {
      if (group.text().contains("/")) {
        group.reportInvalid("resource group name can't contain '/'");
      }
      group.check(NameRules::labelKey);
    }
    ValidatedField strategy = args.field("scoringStrategy");
    if (!strategy.isPresent()) {
      return;
    }
    ValidatedField type = strategy.field("type");
    type.requireOneOfStrings(List.of("LeastAllocated", "MostAllocated", BY_SHAPE));
    for (ValidatedField resource : strategy.field("resources").items()) {
      requireRange(resource.field("weight"), 0, 100);
    }
    ValidatedField ratio = strategy.field("requestedToCapacityRatio");
    if (type.text().equals(BY_SHAPE)) {
      checkShape(ratio.field("shape"));
    } else if (ratio.isPresent() && args.has(VersionChange.UNUSED_RATIO_FORBIDDEN)) {
      ratio.reportForbidden("must not be set when type is not " + BY_SHAPE);
    }
  }

  private void checkShape(ValidatedField shape) {
    if (shape.items().isEmpty()) {
      shape.reportRequired("at least one point must be specified");
    }
    long previous = Long.MIN_VALUE;
    for (ValidatedField point : shape.items()) {
      ValidatedField utilization = point.field("utilization");
      if (utilization.integer().orElse(0) <= previous) {
        utilization.reportInvalid("values must be sorted in increasing order");
      }
      previous = utilization.integer().orElse(0);
      requireRange(utilization, 0, 100);
      requireRange(point.field("score"), 0, 10);
    }
  }

  private void checkSpread(ValidatedField args) {
    ValidatedField type = args.field("defaultingType");
    List<ValidatedField> constraints = args.field("defaultConstraints").items();
    if (!type.text().isEmpty()) {
      type.requireOneOfStrings(List.of("System", "List"));
    }
    if (!constraints.isEmpty() && Set.of("", "System").contains(type.text())) {
      type.report("must be List when defaultConstraints is not empty");
    }
    for (ValidatedField constraint : constraints) {
      if (constraint.field("maxSkew").integer().orElse(0) <= 0) {
        constraint.field("maxSkew").reportInvalid("not in valid range (0, inf)");
      }
      constraint.field("topologyKey").check(NameRules::labelKey);
      constraint
          .field("whenUnsatisfiable")
          .requireOneOfStrings(List.of("DoNotSchedule", "ScheduleAnyway"));
      if (constraint.field("labelSelector").isPresent()) {
        constraint.field("labelSelector").reportForbidden("the selector is deduced for each pod");
      }
    }
    requireUnique(
        constraints,
        each -> each.field("topologyKey").text() + ", " + each.field("whenUnsatisfiable").text());
  }
}
