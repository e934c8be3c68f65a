package io.binnacle.apis.resource;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.NodeSelectorRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Validates a device of a ResourceSlice.
///
/// @param slice the `spec` of the slice
/// @param old the devices of the stored slice
record DeviceRules(ValidatedField slice, ValidatedField old) {
  private static final int MAX_ATTRIBUTES = 32;
  private static final int MAX_VALUES = 48;
  private static final int MAX_TAINTS = 16;
  private static final int EARLIER_MAX_TAINTS = 4;
  private static final int MAX_SHOWN_KEY_LENGTH = 96;
  static final int MAX_VALUE_BYTES = 64;
  private static final String ONE_NODE_SELECTION =
      "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when"
          + " `perDeviceNodeSelection` is set to true in the ResourceSlice spec";
  private static final String NUMBER = "(0|[1-9]\\d*)";
  private static final String PRERELEASE = "(0|[1-9]\\d*|\\d*[a-zA-Z-][0-9a-zA-Z-]*)";
  private static final String BUILD = "[0-9a-zA-Z-]+";
  private static final Pattern VERSION =
      Pattern.compile(
          NUMBER
              + "\\."
              + NUMBER
              + "\\."
              + NUMBER
              + "(-"
              + PRERELEASE
              + "(\\."
              + PRERELEASE
              + ")*+)?(\\+"
              + BUILD
              + "(\\."
              + BUILD
              + ")*+)?");

  /// Finds a number of 19 digits or more before the build metadata of a valid version.
  private static final Pattern LONG_NUMBER =
      Pattern.compile("([^+]*\\.|[\\d.]*-)?\\d{19,}+([.+]|$)|(\\d+\\.){2}\\d{19,}");

  private static final List<String> LIST_FIELDS = List.of("bools", "ints", "strings", "versions");

  void check(ValidatedField device) {
    KubernetesVersion version = device.features().version();
    DeviceNameRules.checkLabel(device.field("name"));
    ValidatedField attributes = device.field("attributes");
    ValidatedField capacity = device.field("capacity");
    int entries = attributes.size() + capacity.size();
    if (entries > MAX_ATTRIBUTES) {
      device.reportInvalid(
          "the total number of attributes and capacities must not exceed " + MAX_ATTRIBUTES,
          Integer.toString(entries));
    }
    int values =
        attributes.keys().stream().mapToInt(name -> valueCount(attributes.entry(name))).sum();
    if (values > MAX_VALUES && VersionChange.DRA_ATTRIBUTE_VALUE_LIMIT.isIn(version)) {
      device.reportInvalid(
          "the total number of attribute values must not exceed " + MAX_VALUES,
          Integer.toString(values));
    }
    for (String name : new TreeSet<>(attributes.keys())) {
      DeviceNameRules.checkQualified(
          name, DeviceNameRules.keyOf(attributes, name, MAX_SHOWN_KEY_LENGTH));
      checkAttribute(DeviceNameRules.entry(attributes, name, MAX_SHOWN_KEY_LENGTH));
    }
    if (!VersionChange.DRA_STORED_CAPACITY_ALLOWED.isIn(version)
        || !isUnchanged(device, "capacity")) {
      boolean shared = device.field("allowMultipleAllocations").isTrue();
      for (String name : new TreeSet<>(capacity.keys())) {
        DeviceNameRules.checkQualified(
            name, DeviceNameRules.keyOf(capacity, name, MAX_SHOWN_KEY_LENGTH));
        checkCapacity(DeviceNameRules.entry(capacity, name, MAX_SHOWN_KEY_LENGTH), shared);
      }
    }
    if (!isUnchanged(device, "taints")) {
      LimitedListRules.checkItems(
          device.field("taints"),
          VersionChange.DRA_MORE_TAINTS.isIn(version) ? MAX_TAINTS : EARLIER_MAX_TAINTS,
          DeviceRules::checkTaint);
    }
    DeviceCounterRules.checkConsumption(device, slice);
    if (!VersionChange.DRA_DEVICES_CHECKED_TOGETHER.isIn(version)) {
      checkNodeSelection(device);
    }
    ResourceClaimStatusRules.checkBindingConditions(device);
  }

  /// Validates the keys of requested or consumed capacities.
  static void checkCapacityNames(ValidatedField amounts) {
    if (amounts.has(VersionChange.DRA_CAPACITY_REQUESTS_CHECKED)) {
      new TreeSet<>(amounts.keys()).forEach(name -> DeviceNameRules.checkQualified(name, amounts));
    }
  }

  private static int valueCount(ValidatedField attribute) {
    int listed = LIST_FIELDS.stream().mapToInt(list -> attribute.field(list).size()).sum();
    return listed == 0 ? 1 : listed;
  }

  private static void checkAttribute(ValidatedField attribute) {
    List<String> specified = new ArrayList<>();
    for (String member : List.of("bool", "int", "string", "version")) {
      if (attribute.field(member).isPresent()) {
        specified.add(member);
        checkValue(attribute.field(member), member);
      }
    }
    for (String member : LIST_FIELDS) {
      ValidatedField list = attribute.field(member);
      if (list.isPresent()) {
        specified.add(member);
        if (list.size() == 0) {
          list.reportInvalid("must not be empty if specified");
        }
        String type = member.substring(0, member.length() - 1); // Without the plural's `s`.
        list.items().forEach(item -> checkValue(item, type));
      }
    }
    if (specified.isEmpty() && !attribute.has(VersionChange.DRA_EMPTY_VALUES_INVALID)) {
      attribute.reportRequired("exactly one value must be specified");
    } else if (specified.size() != 1) {
      attribute.reportInvalid(
          "exactly one value must be specified",
          specified.isEmpty()
              ? ValidatedField.NO_VALUE
              : GoStruct.DEVICE_ATTRIBUTE.toJson(attribute));
    }
  }

  private static void checkValue(ValidatedField value, String type) {
    if (type.equals("version")) {
      boolean isLimited = value.has(VersionChange.DRA_SHORT_VERSION_NUMBERS);
      if (!VERSION.matcher(value.text()).matches()
          || (isLimited && LONG_NUMBER.matcher(value.text()).lookingAt())) {
        value.reportInvalid(
            "must be a string compatible with semver.org spec 2.0.0"
                + (isLimited ? ", with at most 18 digits in numbers" : ""));
      }
    }
    value.requireMaxBytes(MAX_VALUE_BYTES);
  }

  private static void checkCapacity(ValidatedField capacity, boolean shared) {
    ValidatedField policy = capacity.field("requestPolicy");
    if (!policy.isPresent()) {
      return;
    }
    if (!shared) {
      policy.reportForbidden("allowMultipleAllocations must be true");
      return;
    }
    Quantity total = quantity(capacity.field("value")).orElse(Quantity.ZERO);
    CapacityPolicyRules.check(policy, total);
  }

  static Optional<Quantity> quantity(ValidatedField part) {
    return part.isPresent() ? Quantity.parse(part.text()) : Optional.empty();
  }

  /// Returns whether a field of a device is that of the stored device with the same name.
  private boolean isUnchanged(ValidatedField device, String member) {
    return old.items().stream()
        .filter(stored -> stored.field("name").is(device.field("name").text()))
        .findFirst()
        .filter(stored -> stored.field(member).value().equals(device.field(member).value()))
        .isPresent();
  }

  private static void checkTaint(ValidatedField taint) {
    checkTaintLabel(taint);
    taint.field("effect").checkRequiredEnum(ResourceSliceRules.effects(taint.features().version()));
  }

  /// Validates the key and the value of a taint.
  static void checkTaintLabel(ValidatedField taint) {
    SelectorRules.checkKey(taint.field("key"));
    taint.field("value").checkIfNotEmpty(taint::labelValueErrors);
  }

  void checkNodeSelection(ValidatedField device) {
    ValidatedField name = device.field("nodeName");
    ValidatedField selector = device.field("nodeSelector");
    ValidatedField all = device.field("allNodes");
    if (!slice.field("perDeviceNodeSelection").isTrue()) {
      if (name.isPresent() || selector.isPresent() || all.isPresent()) {
        device.reportInvalid(
            "`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection`"
                + " is set to true in the ResourceSlice spec",
            "null");
      }
      return;
    }
    List<String> specified = new ArrayList<>();
    if (name.isPresent() && name.isEmpty()) {
      name.reportInvalid("must not be empty");
    } else if (name.isPresent()) {
      specified.add("`nodeName`");
      name.check(NameRules::dnsSubdomain);
    }
    if (selector.isPresent()) {
      specified.add("`nodeSelector`");
      NodeSelectorRules.check(selector);
      if (device.has(VersionChange.DRA_DEVICES_CHECKED_TOGETHER)) {
        ResourceSliceRules.requireOneTerm(selector);
      }
    }
    if (all.isTrue()) {
      specified.add("`allNodes`");
    } else if (all.isPresent()) {
      all.reportInvalid("must be either unset or set to true");
    }
    if (specified.isEmpty()) {
      device.reportRequired(ONE_NODE_SELECTION);
    } else if (specified.size() > 1) {
      device.reportInvalid(
          ONE_NODE_SELECTION, FieldError.quote("{" + String.join(", ", specified) + "}"));
    }
  }
}
