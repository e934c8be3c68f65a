package io.binnacle.apis.resource;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.volume.CsiDriverNameRules;
import io.binnacle.apis.validation.ConditionRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.NodeSelectorRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Validates the status of a ResourceClaim: its allocation, its consumers, and the status of its
/// devices.
final class ResourceClaimStatusRules {
  static final int MAX_CONSUMERS = 256;
  static final int MAX_RESULTS = 32;
  private static final int MAX_CONDITIONS = 8;
  static final int MAX_ADDRESSES = 16;
  static final int MAX_BINDING_CONDITIONS = 4;
  private static final int MAX_DATA_BYTES = 10 * 1024;
  private static final int MAX_INTERFACE_NAME_BYTES = 256;
  private static final int MAX_HARDWARE_ADDRESS_BYTES = 128;

  private ResourceClaimStatusRules() {}

  static void check(ValidatedField claim, ValidatedField old) {
    ValidatedField status = claim.field("status");
    ValidatedField reserved = status.field("reservedFor");
    ValidatedField allocation = status.field("allocation");
    LimitedListRules.checkUniqueItems(
        reserved,
        MAX_CONSUMERS,
        ResourceClaimStatusRules::checkConsumer,
        consumer -> consumer.field("uid").jsonText(),
        consumer -> consumer.field("uid"));
    Set<String> allocated = new HashSet<>();
    allocation.field("devices", "results").items().forEach(r -> allocated.add(deviceId(r)));
    LimitedListRules.checkUniqueItems(
        status.field("devices"),
        Integer.MAX_VALUE,
        device -> checkDevice(device, allocated),
        ResourceClaimStatusRules::deviceId,
        ResourceClaimStatusRules::shownDeviceId,
        device -> device.field("deviceID"));
    if (reserved.size() > 0) {
      checkReservations(claim, reserved, allocation.isPresent(), old.field("reservedFor"));
    }
    if (!allocation.isPresent()) {
      return;
    }
    if (!old.field("allocation").isPresent()) {
      checkAllocation(allocation, DeviceRequestNames.of(claim.field("spec", "devices")));
    } else {
      GoStruct.ALLOCATION_RESULT.requireUnchanged(allocation, old.field("allocation"));
    }
  }

  private static void checkConsumer(ValidatedField consumer) {
    for (String member : List.of("resource", "name", "uid")) {
      consumer.field(member).requireNonEmpty();
    }
  }

  private static void checkReservations(
      ValidatedField claim, ValidatedField reserved, boolean allocated, ValidatedField before) {
    if (!allocated) {
      reserved.reportForbidden("may not be specified when `allocated` is not set");
      return;
    }
    List<Value> storedConsumers = before.items().stream().map(c -> (Value) c.object()).toList();
    if (claim.field("metadata", "deletionTimestamp").isPresent()
        && reserved.items().stream().anyMatch(c -> !storedConsumers.contains(c.object()))) {
      reserved.reportForbidden(
          "new entries may not be added while `deallocationRequested` or `deletionTimestamp` are"
              + " set");
    }
  }

  private static String deviceId(ValidatedField device) {
    return JsonWriter.text(
        ObjectValue.builder()
            .put("Driver", device.field("driver").text())
            .put("Pool", device.field("pool").text())
            .put("Device", device.field("device").text())
            .put("ShareID", device.field("shareID").text())
            .build());
  }

  private static String shownDeviceId(ValidatedField device) {
    return device.has(VersionChange.DRA_DEVICE_IDS_PRINTED)
        ? deviceId(device)
        : "{\"Driver\":{},\"Pool\":{},\"Device\":{},\"ShareID\":{}}";
  }

  private static void checkDevice(ValidatedField device, Set<String> allocated) {
    CsiDriverNameRules.check(device.field("driver"));
    DeviceNameRules.checkPool(device.field("pool"));
    DeviceNameRules.checkLabel(device.field("device"));
    DeviceNameRules.checkShareId(device.field("shareID"));
    if (!allocated.contains(deviceId(device))) {
      device.reportInvalid("must be an allocated device in the claim", shownDeviceId(device));
    }
    ValidatedField conditions = device.field("conditions");
    conditions.requireMaxSize(MAX_CONDITIONS);
    ConditionRules.check(conditions);
    if (device.field("data").isPresent()) {
      DeviceRequestRules.checkRawExtension(device.field("data"), MAX_DATA_BYTES);
    }
    checkNetwork(device.field("networkData"));
  }

  static void checkNetworkNames(ValidatedField network) {
    network.field("interfaceName").requireMaxBytes(MAX_INTERFACE_NAME_BYTES);
    network.field("hardwareAddress").requireMaxBytes(MAX_HARDWARE_ADDRESS_BYTES);
  }

  private static void checkNetwork(ValidatedField network) {
    checkNetworkNames(network);
    LimitedListRules.checkUniqueValues(
        network.field("ips"),
        MAX_ADDRESSES,
        ResourceClaimStatusRules::checkAddress,
        ValidatedField::goText);
  }

  private static void checkAddress(ValidatedField address) {
    Optional<Cidr> cidr = Cidr.parse(address.text());
    if (cidr.isEmpty()) {
      address.reportInvalidString(
          "must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)");
      return;
    }
    String canonical = cidr.get().address() + "/" + cidr.get().prefixLength();
    if (!address.is(canonical)) {
      address.reportInvalid("must be in canonical form (" + FieldError.quote(canonical) + ")");
    }
  }

  private static void checkAllocation(ValidatedField allocation, DeviceRequestNames names) {
    ValidatedField devices = allocation.field("devices");
    LimitedListRules.checkItems(
        devices.field("results"), MAX_RESULTS, result -> checkResult(result, names));
    LimitedListRules.checkItems(
        devices.field("config"),
        2 * DeviceRequestRules.MAX_CONFIGURATIONS, // Those of the claim and of its classes.
        configuration -> {
          configuration.field("source").checkRequiredEnum(List.of("FromClaim", "FromClass"));
          DeviceRequestRules.checkReferences(configuration.field("requests"), names);
          DeviceRequestRules.checkConfiguration(configuration);
        });
    allocation.field("nodeSelector").ifPresent(NodeSelectorRules::check);
  }

  private static void checkResult(ValidatedField result, DeviceRequestNames names) {
    names.check(result.field("request"));
    CsiDriverNameRules.check(result.field("driver"));
    DeviceNameRules.checkPool(result.field("pool"));
    DeviceNameRules.checkLabel(result.field("device"));
    checkBindingConditions(result);
    if (result.has(VersionChange.DRA_RESULT_TOLERATIONS_CHECKED)) {
      result.field("tolerations").items().forEach(DeviceRequestRules::checkToleration);
    }
    DeviceNameRules.checkShareId(result.field("shareID"));
    ResourceSliceRules.checkSkippedOperations(result.field("skipNodeOperations"));
    DeviceRules.checkCapacityNames(result.field("consumedCapacity"));
  }

  /// Validates `bindingConditions` and `bindingFailureConditions` of a device.
  static void checkBindingConditions(ValidatedField device) {
    ValidatedField conditions = device.field("bindingConditions");
    ValidatedField failureConditions = device.field("bindingFailureConditions");
    LimitedListRules.checkItems(conditions, MAX_BINDING_CONDITIONS, SelectorRules::checkKey);
    LimitedListRules.checkItems(failureConditions, MAX_BINDING_CONDITIONS, SelectorRules::checkKey);
    Set<String> types = new HashSet<>();
    for (ValidatedField condition : conditions.items()) {
      condition.requireUnique(types);
    }
    Set<String> failureTypes = new HashSet<>();
    for (ValidatedField condition : failureConditions.items()) {
      condition.requireUnique(failureTypes);
      if (types.contains(condition.text())) {
        condition.reportInvalid("bindingFailureConditions must not overlap with bindingConditions");
      }
    }
    if (types.isEmpty() && !failureTypes.isEmpty()) {
      conditions.reportInvalid("bindingConditions are required to use bindingFailureConditions");
    }
    if (failureTypes.isEmpty() && !types.isEmpty()) {
      failureConditions.reportInvalid(
          "bindingFailureConditions are required to use bindingConditions");
    }
  }
}
