package io.binnacle.apis.core.node;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.AddressRules;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.JsonAnnotations;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Validates Nodes, as `ValidateNode` and `ValidateNodeUpdate` of Kubernetes do.
final class NodeRules implements KindRules {
  private static final int MAX_PREEMPTION_OWNERS = 20;
  private static final Pattern FEATURE =
      Pattern.compile("[A-Z][a-zA-Z0-9]*(/[a-zA-Z][a-zA-Z0-9]*)*+");
  private static final String TAINTS = "scheduler.alpha.kubernetes.io/taints";
  private static final String AVOID_PODS = "scheduler.alpha.kubernetes.io/preferAvoidPods";
  private static final int LONGEST = 253;
  private static final List<String> EFFECTS =
      List.of("NoSchedule", "PreferNoSchedule", "NoExecute");

  @Override
  public void validateCreate(ValidatedField object) {
    checkAnnotations(object.field("metadata", "annotations"));
    checkTaints(object);
    checkResources(object);
    checkFeatures(object.field("status", "declaredFeatures"));
    checkSwap(object.field("status", "nodeInfo", "swap", "capacity"));
    checkPodRanges(podCidrs(object));
  }

  /// Validates the swap capacity. Upstream reports its error on a path that does not exist in the
  /// object.
  private static void checkSwap(ValidatedField capacity) {
    capacity
        .withPath("metadata.nodeSwapStatus.capacity")
        .requireAtLeast(1, "must be greater than zero");
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    validateCreate(object); // Like upstream, checkChange reports some of its errors again.
    checkChange(object, old);
  }

  private static void checkChange(ValidatedField object, ObjectValue old) {
    ValidatedField before = object.other(old);
    checkAnnotations(object.field("metadata", "annotations"));
    checkResources(object);
    checkFeatures(object.field("status", "declaredFeatures"));
    Set<String> addresses = new HashSet<>();
    for (ValidatedField address : object.field("status", "addresses").items()) {
      if (!addresses.add(address.goText())) {
        address.report(FieldError.duplicate(address.path(), GoStruct.NODE_ADDRESS.toJson(address)));
      }
    }
    checkPodRangesUnchanged(podCidrs(object), podCidrs(before));
    checkProviderUnchanged(object.field("spec", "providerID"), before.field("spec", "providerID"));
    NodeConfigRules.check(object);
    checkTaints(object);
    ValidatedField external = object.field("spec", "externalID");
    if (!external.is(before.field("spec", "externalID").text())) {
      external.reportForbidden("may not be updated");
    }
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    checkChange(object, old);
  }

  /// Returns the field `podCIDRs`; if it is empty, with the value of the older field `podCIDR`.
  private static ValidatedField podCidrs(ValidatedField object) {
    ValidatedField all = object.field("spec", "podCIDRs");
    Optional<Value> single = object.field("spec").object().get("podCIDR");
    if (all.size() > 0 || single.isEmpty() || single.get().equals(Value.of(""))) {
      return all;
    }
    return all.withValue(ListValue.of(single.get()));
  }

  private static void checkPodRanges(ValidatedField ranges) {
    List<ValidatedField> all = ranges.items();
    all.forEach(range -> AddressRules.checkLegacyCidr(range, range.text(), Set.of()));
    if (all.size() < 2) {
      return;
    }
    for (ValidatedField range : all) {
      if (Cidr.parse(range.text()).isEmpty()) {
        String detail =
            ("invalid PodCIDRs. failed to check with dual stack with error:invalid CIDR[%s]: <nil>"
                    + " (invalid CIDR address: %s)")
                .formatted(all.indexOf(range), range.text());
        ranges.report(FieldError.internal(ranges.path(), detail));
        break;
      }
    }
    long ipv6Count =
        all.stream()
            .filter(
                range -> Cidr.parse(range.text()).filter(c -> !c.address().isIpv4()).isPresent())
            .count();
    if (all.size() > 2 || ipv6Count != 1) {
      ranges.reportInvalid("may specify no more than one CIDR for each IP family");
    }
  }

  private static void checkPodRangesUnchanged(ValidatedField now, ValidatedField before) {
    List<ValidatedField> newRanges = now.items();
    List<ValidatedField> oldRanges = before.items();
    String detail = "node updates may not change podCIDR except from \"\" to valid";
    if (oldRanges.isEmpty()) {
      return;
    }
    if (now.has(VersionChange.POD_CIDRS_SET_ONCE)) {
      if (newRanges.isEmpty()) {
        now.reportInvalid("field cannot be cleared once set", "null");
      } else if (!now.texts().equals(before.texts())) {
        now.reportForbidden(detail);
      }
      return;
    }
    if (oldRanges.size() != newRanges.size()) {
      now.reportForbidden(detail);
      return;
    }
    for (int i = 0; i < oldRanges.size(); i++) {
      if (!oldRanges.get(i).is(newRanges.get(i).text())) {
        now.reportForbidden(detail);
      }
    }
  }

  private static void checkAnnotations(ValidatedField annotations) {
    JsonAnnotations.read(annotations, TAINTS, annotations, "[]core.Taint")
        .ifPresent(NodeRules::checkEachTaint);
    JsonAnnotations.read(annotations, AVOID_PODS, annotations.field("AvoidPods"), "v1.AvoidPods")
        .ifPresent(NodeRules::checkAvoidedPods);
  }

  /// Upstream's paths have the names of Go's fields.
  private static void checkAvoidedPods(ValidatedField annotation) {
    for (ValidatedField entry :
        annotation.field("preferAvoidPods").withPath(annotation.path()).items()) {
      ValidatedField owner =
          entry.field("podSignature", "podController").withPath(entry.path() + ".PodSignature");
      if (owner.requirePresent() && !owner.field("controller").isTrue()) {
        owner
            .withPath(owner.path() + ".PodController.Controller")
            .reportInvalid("must point to a controller", "false");
      }
    }
  }

  private static void checkTaints(ValidatedField object) {
    // Upstream reports errors of taints as if they were in the metadata.
    checkEachTaint(object.field("spec", "taints").withPath("metadata.taints"));
  }

  private static void checkEachTaint(ValidatedField taints) {
    Set<String> seen = new HashSet<>();
    for (ValidatedField taint : taints.items()) {
      SelectorRules.checkKey(taint.field("key"));
      ValidatedField value = taint.field("value");
      List<String> errors = value.labelValueErrors(value.text());
      if (!errors.isEmpty()) {
        value.reportInvalid(String.join(";", errors));
      }
      ValidatedField effect = taint.field("effect");
      effect.checkRequiredEnum(EFFECTS);
      if (!seen.add(taint.field("key").text() + " " + effect.text())) {
        taint.report(
            new FieldError(
                FieldError.Type.DUPLICATE,
                taint.path(),
                "Duplicate value: "
                    + GoStruct.TAINT.toJson(taint)
                    + ": taints must be unique by key and effect pair"));
      }
    }
  }

  private static void checkResources(ValidatedField object) {
    for (String member : List.of("capacity", "allocatable")) {
      ValidatedField amounts = object.field("status", member);
      for (String key : amounts.keys()) {
        // Upstream's path has no brackets here.
        ResourceRules.checkAmount(amounts.entry(key).withPath(amounts.path() + "." + key), key);
      }
    }
  }

  private static void checkFeatures(ValidatedField features) {
    List<ValidatedField> all = features.items();
    for (int i = 0; i < all.size(); i++) {
      checkFeature(all.get(i));
      if (i + 1 < all.size()) {
        int order = all.get(i).text().compareTo(all.get(i + 1).text());
        if (order == 0) {
          all.get(i + 1).reportDuplicate();
        } else if (order > 0) {
          all.get(i + 1).reportInvalid("list must be sorted alphabetically");
        }
      }
    }
  }

  private static void checkFeature(ValidatedField feature) {
    String prefix = "invalid feature name " + feature.goText() + ": must ";
    if (feature.text().length() > LONGEST) {
      feature.reportInvalid(prefix + "be no more than " + LONGEST + " characters");
    } else if (!FEATURE.matcher(feature.text()).matches()) {
      feature.reportInvalid(
          prefix
              + "start with an UpperCamelCase segment, with subsequent segments separated by '/'"
              + " (e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric"
              + " characters and slashes");
    }
  }

  private static void checkProviderUnchanged(ValidatedField provider, ValidatedField old) {
    if (old.isEmpty() || provider.is(old.text())) {
      return;
    }
    if (provider.has(VersionChange.PROVIDER_ID_SET_ONCE)) {
      String change = provider.isEmpty() ? "cleared" : "modified";
      provider.reportInvalid("field cannot be " + change + " once set", "null");
    } else {
      provider.reportForbidden("node updates may not change providerID except from \"\" to valid");
    }
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    if (!object.has(VersionChange.DECLARED_METADATA_RULES)) {
      return;
    }
    old.ifPresent(
        stored ->
            checkProviderUnchanged(
                object.field("spec", "providerID"),
                object.other(stored).field("spec", "providerID")));
    if (DeclarativeValidation.isNewOrChanged(object, old, "spec", "podPreemptionPolicy")) {
      ValidatedField owners =
          object.field("spec", "podPreemptionPolicy", "disableResizePreemption");
      DeclarativeValidation.checkList(
          owners, MAX_PREEMPTION_OWNERS, owner -> owner.checkString(owner::labelKeyErrors));
      if (owners.size() <= MAX_PREEMPTION_OWNERS) {
        Set<String> seen = new HashSet<>();
        owners.items().forEach(owner -> owner.requireUnique(seen));
      }
    }
  }

  @Override
  public boolean hasStricterDeclaredRules() {
    return true;
  }
}
