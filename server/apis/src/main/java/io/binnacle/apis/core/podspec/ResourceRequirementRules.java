package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// Validates resource requests and limits, as upstream's `validateResourceRequirements` and
/// `validatePodResources` do.
public final class ResourceRequirementRules {
  private static final List<String> POD_RESOURCES = List.of("cpu", "hugepages-", "memory");

  private ResourceRequirementRules() {}

  /// Validates the resources of a container.
  ///
  /// @param claims the names of the pod's resource claims
  static void checkContainer(
      ValidatedField requirements, Set<String> claims, PodValidationOptions options) {
    // Only claims refer to other fields of the pod.
    if (requirements.field("claims").isPresent() || !requirements.isKnownValid()) {
      check(requirements, ResourceRules::checkContainerResourceName, claims, options);
    }
  }

  /// Validates the overhead of a pod or RuntimeClass as if it were the limits of a container.
  public static void checkOverhead(ValidatedField overhead, PodValidationOptions options) {
    ValidatedField asLimits = overhead.withValue(ObjectValue.of("limits", overhead.object()));
    check(asLimits, ResourceRules::checkContainerResourceName, Set.of(), options);
  }

  private static void check(
      ValidatedField requirements,
      BiConsumer<ValidatedField, String> nameRule,
      Set<String> claims,
      PodValidationOptions options) {
    ValidatedField limits = requirements.field("limits");
    ValidatedField requests = requirements.field("requests");
    for (String name : limits.keys()) {
      checkAmount(limits.entry(name), name, nameRule);
      checkHugePages(limits.entry(name), name, options);
    }
    for (String name : requests.keys()) {
      ValidatedField request = requests.entry(name);
      ValidatedField limit = limits.entry(name);
      checkAmount(request, name, nameRule);
      if (ResourceRules.isLimitOnly(name, request.features())) {
        if (request.passes(entry -> nameRule.accept(entry, name))) {
          request.reportForbidden(name + " may only be specified in limits, not requests");
        }
        continue;
      }
      if (limit.isPresent()) {
        checkRequestWithinLimit(requests, request, limit, name);
      } else if (!ResourceRules.allowsOvercommit(name)) {
        limits.reportRequired("Limit must be set for non overcommitable resources");
      }
      checkHugePages(request, name, options);
    }
    Set<String> names = new HashSet<>(limits.keys());
    names.addAll(requests.keys());
    if (names.stream().anyMatch(ResourceRules::isHugePages)
        && !names.contains("cpu")
        && !names.contains("memory")) {
      requirements.reportForbidden("HugePages require cpu or memory");
    }
    checkClaims(requirements.field("claims"), claims);
  }

  private static void checkAmount(
      ValidatedField entry, String name, BiConsumer<ValidatedField, String> nameRule) {
    nameRule.accept(entry, name);
    ResourceRules.checkAmount(entry, name);
  }

  private static void checkHugePages(
      ValidatedField amount, String name, PodValidationOptions options) {
    if (ResourceRules.isHugePages(name)
        && !options.allowPartialHugePages()
        && !ResourceRules.isMultipleOfPageSize(name, amount)) {
      String shown = ResourceRules.quantityText(amount);
      amount.reportInvalid(
          shown + " is not positive integer multiple of " + name, FieldError.quote(shown));
    }
  }

  private static void checkRequestWithinLimit(
      ValidatedField requests, ValidatedField request, ValidatedField limit, String name) {
    int order = ResourceRules.valueOf(request).compareTo(ResourceRules.valueOf(limit));
    String shown = FieldError.quote(ResourceRules.quantityText(request));
    String bound = name + " limit of " + ResourceRules.quantityText(limit);
    if (order != 0 && !ResourceRules.allowsOvercommit(name)) {
      requests.reportInvalid("must be equal to " + bound, shown);
    } else if (order > 0) {
      requests.reportInvalid("must be less than or equal to " + bound, shown);
    }
  }

  private static void checkClaims(ValidatedField claims, Set<String> known) {
    SortedSet<String> names = new TreeSet<>();
    for (ValidatedField claim : claims.items()) {
      String name = claim.field("name").text();
      if (name.isEmpty()) {
        claim.reportRequired();
        continue;
      }
      if (names.contains(name)) {
        reportDuplicate(claim, name);
      } else {
        String request = claim.field("request").text();
        if (!request.isEmpty()) {
          claim.field("request").reportErrors(NameRules.dnsLabel(request));
        }
        String key = request.isEmpty() ? name : name + "/" + request;
        if (names.contains(key)) {
          reportDuplicate(claim, key);
        } else if (request.isEmpty()) {
          // '0' is the character after '/'.
          names.subSet(name + "/", name + "0").forEach(_ -> reportDuplicate(claim, name));
        }
        names.add(key);
      }
      if (!known.contains(name) && claim.hasRoomForErrors()) {
        claim.report(
            new FieldError(
                FieldError.Type.NOT_FOUND,
                claim.path(),
                "Not found: "
                    + FieldError.quote(name)
                    + ": must be one of the names in pod.spec.resourceClaims"
                    + (known.isEmpty()
                        ? " which is empty"
                        : ": " + String.join(", ", new TreeSet<>(known)))));
      }
    }
  }

  private static void reportDuplicate(ValidatedField claim, String name) {
    claim.report(FieldError.duplicate(claim.path(), FieldError.quote(name)));
  }

  /// Validates the pod-level resources.
  static void checkPod(ValidatedField spec, Set<String> claims, PodValidationOptions options) {
    ValidatedField resources = spec.field("resources");
    if (!resources.isPresent()) {
      return;
    }
    if (spec.field("os", "name").is("windows")) {
      resources.reportForbidden("may not be set for a windows pod");
      return;
    }
    if (resources.field("claims").isNotNil()) {
      resources.field("claims").reportForbidden("claims may not be set for Resources at pod-level");
    }
    check(resources, ResourceRequirementRules::checkPodResourceName, claims, options);
    if (resources.has(VersionChange.LIMIT_ONLY_RESOURCES)) {
      resources
          .field("limits")
          .entry("pids")
          .forbidIfPresent("requires the PerPodPIDLimit feature gate");
    }
    checkSums(spec, resources);
    if (spec.isEnabled(FeatureGate.POD_LEVEL_RESOURCES_FIX_INIT_CONTAINER_LIMITS)
        && !options.allowLargeInitLimits()) {
      checkInitLimits(spec);
    }
  }

  private static void checkPodResourceName(ValidatedField entry, String name) {
    if (name.equals("pids") && entry.has(VersionChange.LIMIT_ONLY_RESOURCES)) {
      return;
    }
    if (ResourceRules.checkName(entry, name)
        && !name.equals("cpu")
        && !name.equals("memory")
        && !ResourceRules.isHugePages(name)) {
      entry.report(
          FieldError.notSupported(entry.path(), ValidatedField.jsonText(name), POD_RESOURCES));
    }
  }

  private static void checkSums(ValidatedField spec, ValidatedField resources) {
    ResourceList requests = PodResources.ofContainers(spec.object(), "requests");
    checkAtLeast(resources.field("requests"), requests, "requests");
    ResourceList limits = PodResources.ofContainers(spec.object(), "limits");
    List<String> hugePages = limits.names().stream().filter(ResourceRules::isHugePages).toList();
    checkAtLeast(resources.field("limits"), limits.only(hugePages), "limits");
    List<ValidatedField> containers = spec.field("containers").items();
    for (int i = 0; i < containers.size(); i++) {
      // Upstream reports this on a path that does not exist in the object.
      String container = resources.path() + ".containers[" + i + "]";
      ValidatedField own = containers.get(i).field("resources", "limits");
      for (String name : own.keys()) {
        checkWithinPodLimit(
            own.entry(name).withPath(container + "[" + name + "].limits"),
            resources.field("limits").entry(name));
      }
    }
  }

  static void checkInitLimits(ValidatedField spec) {
    for (ValidatedField container : spec.field("initContainers").items()) {
      ValidatedField own = container.field("resources", "limits");
      for (String name : own.keys()) {
        checkWithinPodLimit(own.entry(name), spec.field("resources", "limits").entry(name));
      }
    }
  }

  private static void checkWithinPodLimit(ValidatedField limit, ValidatedField podLimit) {
    if (podLimit.isPresent()
        && ResourceRules.valueOf(limit).compareTo(ResourceRules.valueOf(podLimit)) > 0) {
      limit.reportInvalid(
          "must be less than or equal to pod limits of " + ResourceRules.quantityText(podLimit),
          FieldError.quote(ResourceRules.quantityText(limit)));
    }
  }

  private static void checkAtLeast(ValidatedField amounts, ResourceList sums, String kind) {
    for (String name : amounts.keys()) {
      ValidatedField amount = amounts.entry(name);
      Quantity sum = sums.quantity(name);
      if (sums.has(name) && sum.amount().compareTo(ResourceRules.valueOf(amount)) > 0) {
        amount.reportInvalid(
            "must be greater than or equal to aggregate container "
                + kind
                + " of "
                + sum.canonical(),
            FieldError.quote(ResourceRules.quantityText(amount)));
      }
    }
  }
}
