package io.binnacle.apis.resource;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import java.util.Optional;
import java.util.TreeSet;

/// Validates the counters of partitionable devices. In 1.34, a counter set is in the slice of its
/// devices, and the limits apply to totals. Later, it has its own slice, and each list has a limit.
final class DeviceCounterRules {
  static final int MAX_SETS = 8;
  static final int MAX_CONSUMPTIONS = 2;
  private static final int MAX_COUNTERS = 32;
  private static final int MAX_CONSUMED_IN_SLICE = 1024;
  private static final int MAX_SHOWN_KEY_LENGTH = 63;

  private DeviceCounterRules() {}

  /// Validates the counter sets in the `spec` of a slice.
  static void checkSlice(ValidatedField spec) {
    ValidatedField sets = spec.field("sharedCounters");
    if (hasTotalLimits(spec)) {
      ValidatedField devices = spec.field("devices");
      int consumed =
          devices.items().stream().mapToInt(each -> total(each.field("consumesCounters"))).sum();
      checkTotal(devices, "counters in devices", consumed, MAX_CONSUMED_IN_SLICE);
      checkTotal(sets, "shared counters", total(sets), MAX_COUNTERS);
    }
    LimitedListRules.checkUniqueItems(
        sets,
        limit(spec, MAX_SETS),
        set -> {
          set.field("name").checkRequired(NameRules::dnsLabel);
          checkCounters(set.field("counters"));
        },
        "name");
  }

  /// Validates what a device consumes.
  ///
  /// @param slice the `spec` of its slice
  static void checkConsumption(ValidatedField device, ValidatedField slice) {
    ValidatedField consumptions = device.field("consumesCounters");
    LimitedListRules.checkUniqueItems(
        consumptions,
        limit(device, MAX_CONSUMPTIONS),
        consumption -> {
          ValidatedField set = consumption.field("counterSet");
          if (set.requireNonEmpty() && !hasTotalLimits(device)) {
            DeviceNameRules.checkLabel(set);
          }
          checkCounters(consumption.field("counters"));
        },
        "counterSet");
    if (hasTotalLimits(device)) {
      checkTotal(device, "counters", total(consumptions), MAX_COUNTERS);
      ValidatedField sets = slice.field("sharedCounters");
      // More sets are invalid anyway, and each reference searches them all.
      if (sets.size() <= MAX_COUNTERS) {
        consumptions.items().forEach(each -> checkReferences(each, sets));
      }
    }
  }

  private static boolean hasTotalLimits(ValidatedField field) {
    return !field.has(VersionChange.DRA_SEPARATE_COUNTER_SLICES);
  }

  private static int limit(ValidatedField field, int maxItems) {
    return hasTotalLimits(field) ? Integer.MAX_VALUE : maxItems;
  }

  private static int total(ValidatedField sets) {
    return sets.items().stream().mapToInt(set -> set.field("counters").size()).sum();
  }

  private static void checkTotal(ValidatedField reported, String what, int total, int max) {
    if (total > max) {
      reported.reportInvalid(
          "the total number of " + what + " must not exceed " + max, Integer.toString(total));
    }
  }

  private static void checkCounters(ValidatedField counters) {
    if (counters.size() > limit(counters, MAX_COUNTERS)) {
      counters.reportTooMany(MAX_COUNTERS);
    } else if (counters.requireNonEmpty()) {
      for (String name : new TreeSet<>(counters.keys())) {
        ValidatedField reported = DeviceNameRules.keyOf(counters, name, MAX_SHOWN_KEY_LENGTH);
        reported.checkText(name, NameRules::dnsLabel);
      }
    }
  }

  private static void checkReferences(ValidatedField consumption, ValidatedField sets) {
    ValidatedField name = consumption.field("counterSet");
    Optional<ValidatedField> set =
        sets.items().reversed().stream()
            .filter(each -> each.field("name").is(name.text()))
            .findFirst();
    if (set.isEmpty()) {
      name.reportInvalidString(
          "must reference a counterSet defined in the ResourceSlice sharedCounters");
      return;
    }
    ValidatedField counters = consumption.field("counters");
    for (String counter : new TreeSet<>(counters.keys())) {
      if (!set.get().field("counters").object().has(counter)) {
        counters.reportInvalid(
            "must reference a counter defined in the ResourceSlice sharedCounters",
            FieldError.quote(counter));
      }
    }
  }
}
