package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.time.GoDuration;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Validates the well-typed `args` of plugins as kube-scheduler does, and notes those that have no
/// effect here.
record PluginArgsRules(ValidationResults findings) {
  private static final String FIXED = "the scheduler does not implement this argument";
  private static final String BY_SHAPE = "RequestedToCapacityRatio";

  void check(String plugin, ConfigField args) {
    switch (plugin) {
      case "DefaultPreemption" -> checkPreemption(args);
      case "DynamicResources" -> {
        checkTimeout(args.child("filterTimeout"), Duration.ZERO);
        checkTimeout(args.child("bindingTimeout"), Duration.ofSeconds(1));
      }
      case "InterPodAffinity" -> findings.requireRange(args.child("hardPodAffinityWeight"), 0, 100);
      case "NodeAffinity" -> new NodeAffinityRules(findings).check(args.child("addedAffinity"));
      case "NodeResourcesBalancedAllocation" -> checkBalance(args.child("resources"));
      case "NodeResourcesFit" -> checkFit(args);
      case "PodTopologySpread" -> checkSpread(args);
      case "VolumeBinding" -> {
        findings.requireAtLeast(args.child("bindTimeoutSeconds"), 0);
        findings.ignored(args.child("bindTimeoutSeconds"), FIXED);
        if (args.child("shape").isSet()) {
          findings.error(args.child("shape"), "requires the feature gate StorageCapacityScoring");
        }
      }
      default -> findings.ignored(args, "the plugin " + plugin + " has no arguments");
    }
  }

  private void checkPreemption(ConfigField args) {
    ConfigField percentage = args.child("minCandidateNodesPercentage");
    ConfigField absolute = args.child("minCandidateNodesAbsolute");
    findings.requireRange(percentage, 0, 100);
    findings.requireAtLeast(absolute, 0);
    if (percentage.integerOr(10) == 0 && absolute.integerOr(100) == 0) {
      findings.invalid(percentage, "cannot be zero at the same time as minCandidateNodesAbsolute");
    }
    findings.ignored(percentage, FIXED);
    findings.ignored(absolute, FIXED);
  }

  private void checkTimeout(ConfigField timeout, Duration min) {
    if (timeout.duration().orElse(min).compareTo(min) < 0) {
      findings.invalid(timeout, "must be at least " + GoDuration.format(min));
    }
  }

  private void checkBalance(ConfigField resources) {
    findings.requireUnique(resources.items(), resource -> resource.child("name").text());
    // A weight of 0 defaults to 1.
    resources.items().forEach(resource -> findings.requireRange(resource.child("weight"), 0, 1));
  }

  private void checkFit(ConfigField args) {
    args.child("ignoredResources").items().forEach(findings::requireLabelKey);
    for (ConfigField group : args.child("ignoredResourceGroups").items()) {
      if (group.text().contains("/")) {
        findings.invalid(group, "resource group name can't contain '/'");
      }
      findings.requireLabelKey(group);
    }
    ConfigField strategy = args.child("scoringStrategy");
    if (!strategy.isSet()) {
      return;
    }
    ConfigField type = strategy.child("type");
    findings.requireOneOf(type, List.of("LeastAllocated", "MostAllocated", BY_SHAPE));
    for (ConfigField resource : strategy.child("resources").items()) {
      findings.requireRange(resource.child("weight"), 0, 100);
    }
    ConfigField ratio = strategy.child("requestedToCapacityRatio");
    if (type.text().equals(BY_SHAPE)) {
      checkShape(ratio.child("shape"));
    } else if (ratio.isSet()) {
      findings.error(ratio, "Forbidden: must not be set when type is not " + BY_SHAPE);
    }
  }

  private void checkShape(ConfigField shape) {
    if (shape.items().isEmpty()) {
      findings.error(shape, "Required value: at least one point must be specified");
    }
    long previous = Long.MIN_VALUE;
    for (ConfigField point : shape.items()) {
      ConfigField utilization = point.child("utilization");
      if (utilization.integerOr(0) <= previous) {
        findings.invalid(utilization, "values must be sorted in increasing order");
      }
      previous = utilization.integerOr(0);
      findings.requireRange(utilization, 0, 100);
      findings.requireRange(point.child("score"), 0, 10);
    }
  }

  private void checkSpread(ConfigField args) {
    ConfigField type = args.child("defaultingType");
    List<ConfigField> constraints = args.child("defaultConstraints").items();
    if (!type.text().isEmpty()) {
      findings.requireOneOf(type, List.of("System", "List"));
    }
    if (!constraints.isEmpty() && Set.of("", "System").contains(type.text())) {
      findings.error(type, "must be List when defaultConstraints is not empty");
    }
    for (ConfigField constraint : constraints) {
      if (constraint.child("maxSkew").integerOr(0) <= 0) {
        findings.invalid(constraint.child("maxSkew"), "not in valid range (0, inf)");
      }
      findings.requireLabelKey(constraint.child("topologyKey"));
      findings.requireOneOf(
          constraint.child("whenUnsatisfiable"), List.of("DoNotSchedule", "ScheduleAnyway"));
      if (constraint.child("labelSelector").isSet()) {
        findings.error(
            constraint.child("labelSelector"), "Forbidden: the selector is deduced for each pod");
      }
    }
    findings.requireUnique(
        constraints,
        each -> each.child("topologyKey").text() + ", " + each.child("whenUnsatisfiable").text());
  }
}
