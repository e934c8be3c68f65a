package io.binnacle.apis.resource;

import static io.binnacle.apis.resource.DeviceRequestRules.MAX_ALTERNATIVES;
import static io.binnacle.apis.resource.DeviceRequestRules.MAX_CONFIGURATIONS;
import static io.binnacle.apis.resource.DeviceRequestRules.MAX_CONSTRAINTS;
import static io.binnacle.apis.resource.DeviceRequestRules.MAX_REQUESTS;
import static io.binnacle.apis.resource.DeviceRequestRules.MAX_SELECTORS;
import static io.binnacle.apis.resource.ResourceClaimStatusRules.MAX_ADDRESSES;
import static io.binnacle.apis.resource.ResourceClaimStatusRules.MAX_BINDING_CONDITIONS;
import static io.binnacle.apis.resource.ResourceClaimStatusRules.MAX_CONSUMERS;
import static io.binnacle.apis.resource.ResourceClaimStatusRules.MAX_RESULTS;
import static io.binnacle.apis.resource.ResourceSliceRules.EFFECTS;
import static io.binnacle.apis.validation.DeclarativeValidation.checkImmutable;
import static io.binnacle.apis.validation.DeclarativeValidation.checkList;
import static io.binnacle.apis.validation.DeclarativeValidation.checkUniqueList;
import static io.binnacle.apis.validation.DeclarativeValidation.isNewOrChanged;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The declarative validation of the kinds in `resource.k8s.io/v1`.
final class DeviceDeclarativeValidation {

  private static final List<String> ATTRIBUTE_VALUES =
      List.of("int", "bool", "string", "version", "ints", "bools", "strings", "versions");

  private static final List<String> NODE_OPERATIONS =
      List.of("*", "NodePrepareResources", "NodeUnprepareResources");
  private static final int MAX_CAPACITIES = 32;

  private DeviceDeclarativeValidation() {}

  static void checkClass(ValidatedField object, Optional<ObjectValue> old) {
    ValidatedField spec = object.field("spec");
    if (isNewOrChanged(object, old, "spec")) {
      spec.field("selectors").requireMaxSize(MAX_SELECTORS);
      checkList(spec.field("config"), MAX_CONFIGURATIONS, DeviceDeclarativeValidation::checkOpaque);
      spec.field("extendedResourceName").checkIfPresent(DeviceFormats::extendedResourceName);
    }
  }

  static void checkTemplate(ValidatedField object, Optional<ObjectValue> old) {
    if (isNewOrChanged(object, old, "spec", "spec")) {
      checkDevices(object.field("spec", "spec", "devices"));
    }
  }

  static void checkClaim(ValidatedField object, Optional<ObjectValue> old) {
    if (old.isEmpty()) {
      checkDevices(object.field("spec", "devices"));
      return;
    }
    checkImmutable(object, old, "spec");
    ValidatedField status = object.field("status");
    ValidatedField allocation = status.field("allocation");
    ValidatedField before = object.other(old.get()).field("status", "allocation");
    if (!before.isPresent()) {
      checkAllocation(allocation.field("devices"));
    } else if (allocation.isPresent() && isNewOrChanged(object, old, "status", "allocation")) {
      allocation.reportInvalid("field cannot be modified once set", "null");
    }
    if (isNewOrChanged(object, old, "status")) {
      checkUniqueList(status.field("reservedFor"), MAX_CONSUMERS, key("uid"), _ -> {});
      checkUniqueList(
          status.field("devices"),
          Integer.MAX_VALUE,
          device -> ResourceClaimStrategy.deviceId(device.object()),
          DeviceDeclarativeValidation::checkDeviceStatus);
    }
  }

  static void checkSlice(ValidatedField object, Optional<ObjectValue> old) {
    ValidatedField spec = object.field("spec");
    if (isNewOrChanged(object, old, "spec", "devices")) {
      spec.field("devices").items().forEach(DeviceDeclarativeValidation::checkDevice);
    }
    if (isNewOrChanged(object, old, "spec", "sharedCounters")) {
      checkCounterSets(spec.field("sharedCounters"), DeviceCounterRules.MAX_SETS, "name");
    }
    if (isNewOrChanged(object, old, "spec", "skipNodeOperations")) {
      checkSkippedOperations(spec);
    }
  }

  private static void checkSkippedOperations(ValidatedField owner) {
    checkUniqueList(
        owner.field("skipNodeOperations"),
        Integer.MAX_VALUE,
        ValidatedField::text,
        operation -> operation.requireOneOf(NODE_OPERATIONS));
  }

  private static void checkCapacities(ValidatedField amounts) {
    if (!amounts.has(VersionChange.DRA_CAPACITY_REQUESTS_CHECKED)) {
      return;
    }
    if (amounts.size() > MAX_CAPACITIES) {
      amounts.reportTooMany(MAX_CAPACITIES);
    } else {
      amounts.keys().forEach(name -> ResourceRules.checkNotNegative(amounts.entry(name)));
    }
  }

  static void checkTaintRule(ValidatedField object, Optional<ObjectValue> old) {
    ValidatedField selector = object.field("spec", "deviceSelector");
    if (selector.field("all").isPresent()
        && isNewOrChanged(object, old, "spec", "deviceSelector")) {
      for (String member : List.of("driver", "pool", "device")) {
        selector.field(member).forbidIfPresent("may not be set when all is set");
      }
      if (!selector.field("all").isTrue()) {
        selector.field("all").reportInvalid("must not be equal to false");
      }
    }
    if (isNewOrChanged(object, old, "spec", "taint", "effect")) {
      object.field("spec", "taint", "effect").checkRequiredEnum(EFFECTS);
    }
  }

  private static Function<ValidatedField, String> key(String member) {
    return item -> item.field(member).text();
  }

  private static void checkDevices(ValidatedField devices) {
    checkUniqueList(
        devices.field("requests"),
        MAX_REQUESTS,
        key("name"),
        DeviceDeclarativeValidation::checkRequest);
    checkList(
        devices.field("constraints"),
        MAX_CONSTRAINTS,
        constraint -> {
          checkSet(constraint.field("requests"), MAX_REQUESTS);
          DeviceFormats.checkFullyQualified(constraint.field("matchAttribute"));
          DeviceFormats.checkFullyQualified(constraint.field("distinctAttribute"));
        });
    checkList(
        devices.field("config"),
        MAX_CONFIGURATIONS,
        DeviceDeclarativeValidation::checkConfiguration);
  }

  private static void checkRequest(ValidatedField request) {
    request.field("exactly").ifPresent(DeviceDeclarativeValidation::checkSelection);
    checkUniqueList(
        request.field("firstAvailable"),
        MAX_ALTERNATIVES,
        key("name"),
        subrequest -> {
          subrequest.field("deviceClassName").checkRequired(NameRules::declaredSubdomain);
          checkSelection(subrequest);
        });
  }

  private static void checkSelection(ValidatedField request) {
    request.field("selectors").requireMaxSize(MAX_SELECTORS);
    request.field("allocationMode").checkEnumIfPresent(List.of("All", "ExactCount"));
    checkTolerations(request);
    checkCapacities(request.field("capacity", "requests"));
  }

  private static void checkTolerations(ValidatedField owner) {
    for (ValidatedField toleration : owner.field("tolerations").items()) {
      toleration.field("key").checkIfNotEmpty(toleration::labelKeyErrors);
      toleration.field("operator").checkRequiredEnum(List.of("Equal", "Exists"));
      toleration.field("effect").checkEnumIfPresent(EFFECTS);
    }
  }

  private static void checkConfiguration(ValidatedField configuration) {
    checkSet(configuration.field("requests"), MAX_REQUESTS);
    checkOpaque(configuration);
  }

  private static void checkOpaque(ValidatedField configuration) {
    if (configuration.field("opaque").isPresent()) {
      DeclarativeValidation.checkDriverName(configuration.field("opaque", "driver"));
    }
  }

  private static void checkSet(ValidatedField strings, int maxItems) {
    checkUniqueList(strings, maxItems, ValidatedField::text, _ -> {});
  }

  private static void checkAllocation(ValidatedField devices) {
    checkList(
        devices.field("results"),
        MAX_RESULTS,
        result -> {
          DeclarativeValidation.checkDriverName(result.field("driver"));
          DeviceFormats.checkPool(result.field("pool"));
          checkTolerations(result);
          checkBindingConditions(result);
          result.field("shareID").checkIfPresent(DeviceFormats::uuid);
          checkCapacities(result.field("consumedCapacity"));
          checkSkippedOperations(result);
        });
    checkList(
        devices.field("config"),
        2 * MAX_CONFIGURATIONS,
        configuration -> {
          configuration.field("source").checkRequiredEnum(List.of("FromClaim", "FromClass"));
          checkConfiguration(configuration);
        });
  }

  private static void checkBindingConditions(ValidatedField device) {
    device.field("bindingConditions").requireMaxSize(MAX_BINDING_CONDITIONS);
    device.field("bindingFailureConditions").requireMaxSize(MAX_BINDING_CONDITIONS);
  }

  private static void checkDeviceStatus(ValidatedField device) {
    device.field("shareID").checkIfPresent(DeviceFormats::uuid);
    ResourceClaimStatusRules.checkNetworkNames(device.field("networkData"));
    checkSet(device.field("networkData", "ips"), MAX_ADDRESSES);
  }

  private static void checkDevice(ValidatedField device) {
    ValidatedField attributes = device.field("attributes");
    attributes
        .keys()
        .forEach(
            name -> {
              DeclarativeValidation.checkUnion(attributes.entry(name), ATTRIBUTE_VALUES);
              attributes
                  .entry(name)
                  .field("strings")
                  .items()
                  .forEach(text -> text.requireMaxBytes(DeviceRules.MAX_VALUE_BYTES));
            });
    checkCounterSets(
        device.field("consumesCounters"), DeviceCounterRules.MAX_CONSUMPTIONS, "counterSet");
    device.field("taints").items().forEach(t -> t.field("effect").checkRequiredEnum(EFFECTS));
    checkBindingConditions(device);
  }

  /// @param member the field of an item with the name of the counter set
  private static void checkCounterSets(ValidatedField list, int maxItems, String member) {
    checkUniqueList(
        list,
        maxItems,
        key(member),
        set -> {
          set.field(member).checkRequired(NameRules::declaredLabel);
          ValidatedField counters = set.field("counters");
          counters.requireNonEmpty();
          for (String name : counters.keys()) {
            counters.checkText(name, NameRules::declaredLabel);
          }
          if (set.has(VersionChange.DRA_CAPACITY_REQUESTS_CHECKED)) {
            for (String name : counters.keys()) {
              // Only a consumption can lack a value.
              DeclarativeValidation.checkUnion(counters.entry(name), List.of("value", "valueFrom"));
              ResourceRules.checkNotNegative(counters.entry(name).field("value"));
            }
          }
        });
  }
}
