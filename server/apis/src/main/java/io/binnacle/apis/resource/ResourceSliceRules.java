package io.binnacle.apis.resource;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.volume.CsiDriverNameRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.NodeSelectorRules;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Validates ResourceSlices, as `ValidateResourceSlice` of Kubernetes does.
final class ResourceSliceRules implements KindRules {
  static final List<String> EFFECTS = List.of("NoExecute", "NoSchedule", "None");
  private static final int MAX_DEVICES = 128;
  private static final int MAX_DEVICES_WITH_ADVANCED_FEATURES = 64;
  private static final List<String> LIST_FIELDS = List.of("bools", "ints", "strings", "versions");
  private static final String ONE_NODE_SELECTION =
      "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required";

  @Override
  public void validateCreate(ValidatedField object) {
    check(object.field("spec"), ObjectValue.empty());
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    check(object.field("spec"), old.object("spec").orElse(ObjectValue.empty()));
  }

  @Override
  public boolean hasStricterDeclaredRules() {
    return true;
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    DeviceDeclarativeValidation.checkSlice(object, old);
  }

  private static void check(ValidatedField spec, ObjectValue old) {
    CsiDriverNameRules.check(spec.field("driver"));
    ValidatedField pool = spec.field("pool");
    DeviceNameRules.checkPool(pool.field("name"));
    pool.field("resourceSliceCount").orZero().requireAtLeast(1, "must be greater than zero");
    pool.field("generation").orZero().requireAtLeast(0, "must be greater than or equal to zero");
    ValidatedField before = spec.other(old);
    if (!old.isEmpty()) {
      pool.field("name").requireUnchanged(before.field("pool", "name"));
      spec.field("driver").requireUnchanged(before.field("driver"));
      spec.field("nodeName").requireUnchangedEnum(before.field("nodeName"));
    }
    checkNodeSelection(spec);
    boolean hasCounterSlices = spec.has(VersionChange.DRA_SEPARATE_COUNTER_SLICES);
    ValidatedField devices = spec.field("devices");
    // The disabled gate also drops an empty list.
    boolean hasCounters =
        spec.isEnabled(FeatureGate.DRA_PARTITIONABLE_DEVICES)
            ? spec.field("sharedCounters").isNotNil()
            : spec.field("sharedCounters").isPresent();
    if (hasCounterSlices && hasCounters && devices.isNotNil()) {
      spec.reportInvalid(
          "only one of `sharedCounters` or `devices` is allowed", ValidatedField.NO_VALUE);
    }
    boolean advanced =
        hasCounterSlices
            && devices.items().stream().anyMatch(ResourceSliceRules::usesAdvancedFeatures);
    boolean areTogether = spec.has(VersionChange.DRA_DEVICES_CHECKED_TOGETHER);
    DeviceRules rules =
        new DeviceRules(
            spec, areTogether ? spec.other(ObjectValue.empty()) : before.field("devices"));
    if (!areTogether || !devices.value().equals(before.field("devices").value())) {
      LimitedListRules.checkUniqueItems(
          devices,
          advanced ? MAX_DEVICES_WITH_ADVANCED_FEATURES : MAX_DEVICES,
          rules::check,
          "name");
    }
    if (areTogether
        && Stream.of("devices", "perDeviceNodeSelection")
            .anyMatch(member -> !spec.field(member).value().equals(before.field(member).value()))) {
      devices.items().forEach(rules::checkNodeSelection);
    }
    DeviceCounterRules.checkSlice(spec);
    checkSkippedOperations(spec.field("skipNodeOperations"));
  }

  static void checkSkippedOperations(ValidatedField skipped) {
    List<String> operations = skipped.texts();
    if (operations.contains("NodePrepareResources")
        && !operations.contains("NodeUnprepareResources")
        && !operations.contains("*")) {
      skipped.reportInvalid(
          "NodePrepareResources cannot be skipped unless NodeUnprepareResources is also skipped");
    }
  }

  /// Returns the effects of taints and tolerations.
  static List<String> effects(KubernetesVersion version) {
    return VersionChange.DRA_TAINT_EFFECT_NONE.isIn(version)
        ? EFFECTS
        : List.of("NoExecute", "NoSchedule");
  }

  private static boolean usesAdvancedFeatures(ValidatedField device) {
    ValidatedField attributes = device.field("attributes");
    return device.field("taints").size() > 0
        || device.field("consumesCounters").size() > 0
        || attributes.keys().stream()
            .map(attributes::entry)
            .anyMatch(a -> LIST_FIELDS.stream().anyMatch(list -> a.field(list).isPresent()));
  }

  /// Upstream merges the selectors of several devices, which requires one term in each.
  static void requireOneTerm(ValidatedField selector) {
    ValidatedField terms = selector.field("nodeSelectorTerms");
    if (terms.size() != 1) {
      terms.reportInvalid(
          "must have exactly one node selector term", GoStruct.NODE_SELECTOR_TERM.toJson(terms));
    }
  }

  private static void checkNodeSelection(ValidatedField spec) {
    List<String> specified = new ArrayList<>();
    ValidatedField name = spec.field("nodeName");
    if (name.isPresent()) {
      if (name.isEmpty()) {
        name.reportInvalid("must be either unset or set to a non-empty string");
      } else {
        specified.add("`nodeName`");
        name.check(NameRules::dnsSubdomain);
      }
    }
    ValidatedField selector = spec.field("nodeSelector");
    if (selector.isPresent()) {
      specified.add("`nodeSelector`");
      NodeSelectorRules.check(selector);
      requireOneTerm(selector);
    }
    for (String member : List.of("allNodes", "perDeviceNodeSelection")) {
      if (spec.field(member).isTrue()) {
        specified.add("`" + member + "`");
      } else if (spec.field(member).isPresent()) {
        spec.field(member).reportInvalid("must be either unset or set to true");
      }
    }
    if (specified.isEmpty()) {
      spec.reportRequired(ONE_NODE_SELECTION);
    } else if (specified.size() > 1) {
      spec.reportInvalid(
          ONE_NODE_SELECTION + ", but multiple fields are set",
          FieldError.quote("{" + String.join(", ", specified) + "}"));
    }
  }
}
