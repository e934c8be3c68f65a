package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.ContainerRules;
import io.binnacle.apis.core.podspec.PodValidationOptions;
import io.binnacle.apis.core.podspec.TolerationRules;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.apis.validation.JsonDiff;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Checks that an update of a pod changes only mutable fields, as upstream's `ValidatePodUpdate`
/// does: images, additional tolerations, removed scheduling gates and a shorter
/// `activeDeadlineSeconds`.
final class PodUpdateRules {
  private static final String MAY_CHANGE =
      "`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,"
          + "`spec.tolerations` (only additions to existing tolerations),"
          + "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously"
          + " negative)";
  private static final String MAY_CHANGE_WHILE_GATED =
      ",`spec.schedulingGates` (only deletions of existing scheduling gates),"
          + "`spec.nodeSelector` (only additions, and only while the pod has scheduling gates),"
          + "`spec.affinity.nodeAffinity` (only while the pod has scheduling gates)";

  private static final List<String> CONTAINERS = List.of("containers", "initContainers");

  private PodUpdateRules() {}

  static void check(ValidatedField spec, ValidatedField old, PodValidationOptions options) {
    for (String list : CONTAINERS) {
      if (spec.field(list).size() != old.field(list).size()) {
        spec.field(list).reportForbidden("pod updates may not add or remove containers");
        return;
      }
      for (ValidatedField container : spec.field(list).items()) {
        container.field("image").requireNonEmpty();
        ContainerRules.checkImage(container);
      }
    }
    ValidatedField deadline = spec.field("activeDeadlineSeconds");
    ValidatedField oldDeadline = old.field("activeDeadlineSeconds");
    checkDeadline(deadline, oldDeadline);
    if (!deadline.passes(field -> checkDeadline(field, oldDeadline))) {
      // Upstream reports nothing else of such an update.
      return;
    }
    TolerationRules.checkOnlyAdded(
        spec.field("tolerations"), old.field("tolerations"), options.allowLtAndGtTolerations());
    checkGates(spec.field("schedulingGates"), old.field("schedulingGates"));
    ObjectValue before = old.object();
    ObjectValue kept = withoutAllowedChanges(spec.object(), before);
    if (old.field("schedulingGates").size() > 0) {
      GatedPodRules.check(spec, old);
      kept = GatedPodRules.withoutAllowedChanges(kept, before);
    }
    if (kept.equals(before)) {
      return;
    }
    // Specifications that differ may still be equal as Go's structs.
    KubernetesVersion version = spec.features().version();
    ObjectValue oldStruct = GoStruct.POD_SPEC.of(before, version);
    ObjectValue newStruct = GoStruct.POD_SPEC.of(kept, version);
    if (!oldStruct.equals(newStruct)) {
      spec.reportForbidden(
          "pod updates may not change fields other than "
              + MAY_CHANGE
              + (spec.has(VersionChange.POD_UPDATE_ERROR_NAMES_GATES) ? MAY_CHANGE_WHILE_GATED : "")
              + "\n"
              + JsonDiff.of(oldStruct, newStruct));
    }
  }

  private static void checkDeadline(ValidatedField deadline, ValidatedField old) {
    OptionalLong before = old.integer();
    if (!deadline.isPresent()) {
      if (before.isPresent()) {
        deadline.reportInvalid("must not update from a positive integer to nil value", "null");
      }
      return;
    }
    if (!deadline.passes(field -> field.requireBetween(0, Integer.MAX_VALUE))) {
      deadline.requireBetween(0, Integer.MAX_VALUE);
    } else if (before.isPresent() && before.getAsLong() < deadline.integer().orElse(0)) {
      deadline.reportInvalid("must be less than or equal to previous value");
    }
  }

  private static void checkGates(ValidatedField gates, ValidatedField old) {
    Set<String> known = new HashSet<>();
    old.items().forEach(gate -> known.add(gate.field("name").text()));
    for (ValidatedField gate : gates.items()) {
      String name = gate.field("name").text();
      if (!known.contains(name)) {
        gate.field("name")
            .reportForbidden(
                "only deletion is allowed, but found new scheduling gate '" + name + "'");
      }
    }
  }

  /// Returns the changed specification, but with the stored values of all mutable fields.
  private static ObjectValue withoutAllowedChanges(ObjectValue spec, ObjectValue old) {
    ObjectValue kept = spec;
    for (String list : CONTAINERS) {
      if (spec.has(list)) {
        kept = kept.with(list, withImages(spec.items(list), old.items(list)));
      }
    }
    for (String name : List.of("activeDeadlineSeconds", "schedulingGates", "tolerations")) {
      kept = ObjectValues.copyMember(kept, old, name);
    }
    boolean correctsNegativeValue =
        old.integer("terminationGracePeriodSeconds").orElse(0L) < 0
            && Objects.equals(spec.integer("terminationGracePeriodSeconds"), Optional.of(1L));
    return correctsNegativeValue
        ? ObjectValues.copyMember(kept, old, "terminationGracePeriodSeconds")
        : kept;
  }

  private static ListValue withImages(List<Value> containers, List<Value> old) {
    List<Value> kept = new ArrayList<>();
    for (int i = 0; i < containers.size(); i++) {
      kept.add(
          ObjectValues.copyMember(
              (ObjectValue) containers.get(i), (ObjectValue) old.get(i), "image"));
    }
    return new ListValue(kept);
  }

  /// Checks that the existing ephemeral containers are unchanged.
  static void checkEphemeralContainers(ValidatedField spec, ValidatedField old) {
    KubernetesVersion version = spec.features().version();
    ValidatedField containers = spec.field("ephemeralContainers");
    // Like upstream, takes the last container that has a name.
    Map<String, ValidatedField> byName =
        HashTables.firstBy(containers.items().reversed(), c -> c.field("name").text());
    for (ValidatedField before : old.field("ephemeralContainers").items()) {
      String name = before.field("name").text();
      Optional<ValidatedField> now = Optional.ofNullable(byName.get(name));
      String what = "existing ephemeral containers " + FieldError.quote(name);
      if (now.isEmpty()) {
        containers.reportForbidden(what + " may not be removed\n");
        continue;
      }
      ObjectValue oldStruct = GoStruct.EPHEMERAL_CONTAINER.of(before.object(), version);
      ObjectValue newStruct = GoStruct.EPHEMERAL_CONTAINER.of(now.get().object(), version);
      if (!oldStruct.equals(newStruct)) {
        containers.reportForbidden(
            what + " may not be changed\n" + JsonDiff.of(oldStruct, newStruct));
      }
    }
  }

  /// Checks that no added ephemeral container takes the status of a removed container.
  static void checkAddedNames(ValidatedField spec, ValidatedField oldPod) {
    Set<String> reserved = new HashSet<>();
    for (String list :
        List.of("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")) {
      reserved.addAll(oldPod.field("status", list).itemsByName().keySet());
    }
    for (String list : List.of("containers", "initContainers", "ephemeralContainers")) {
      reserved.removeAll(oldPod.field("spec", list).itemsByName().keySet());
    }
    for (ValidatedField container : spec.field("ephemeralContainers").items()) {
      ValidatedField name = container.field("name");
      if (reserved.contains(name.text())) {
        name.reportForbidden(
            "a status for container "
                + FieldError.quote(name.text())
                + " is still present; the name may not be reused until the previous container's status is removed");
      }
    }
  }
}
