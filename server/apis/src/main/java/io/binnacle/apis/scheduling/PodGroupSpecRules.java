package io.binnacle.apis.scheduling;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Validates a PodGroup's specification or one of a Workload's templates, which have mostly the
/// same fields. Upstream declares all of these rules by tags.
///
/// @param stored the same struct of the stored object; empty on creation
record PodGroupSpecRules(ValidatedField struct, Optional<ValidatedField> stored) {
  private static final long MAX_PRIORITY = 1_000_000_000;

  /// Returns the `spec` of an object.
  static PodGroupSpecRules ofSpec(ValidatedField object, Optional<ObjectValue> old) {
    return new PodGroupSpecRules(
        object.field("spec"), old.map(before -> object.other(before).field("spec")));
  }

  /// Checks an optional field by a rule on creation, and that an update does not change it.
  void checkImmutable(String name, Consumer<ValidatedField> rule) {
    ValidatedField field = struct.field(name);
    if (stored.isEmpty()) {
      field.ifPresent(rule);
    } else if (!stored.get().field(name).value().equals(field.value())) {
      field.reportInvalid("field is immutable", "null");
    }
  }

  /// Checks the fields from `schedulingPolicy` on, in the order of the Go types.
  void checkShared() {
    new PodGroupSpecRules(
            struct.field("schedulingPolicy"), stored.map(old -> old.field("schedulingPolicy")))
        .checkPolicy();
    checkGated("schedulingConstraints");
    checkGated("resourceClaims");
    checkImmutable(
        "disruptionMode", mode -> DeclarativeValidation.checkUnion(mode, List.of("single", "all")));
    checkImmutable("priorityClassName", name -> name.check(NameRules::declaredSubdomain));
    checkImmutable(
        "priority",
        priority ->
            priority.requireAtMost(MAX_PRIORITY, "must be less than or equal to " + MAX_PRIORITY));
    checkGated("preemptionPolicy");
  }

  /// Checks a field whose feature gate is always disabled. Only imported objects have it.
  void checkGated(String name) {
    checkImmutable(name, _ -> {});
  }

  private void checkPolicy() {
    DeclarativeValidation.checkUnion(struct, List.of("basic", "gang"));
    checkImmutable("basic", _ -> {});
    ValidatedField gang = struct.field("gang");
    if (stored.filter(old -> old.field("gang").isPresent() != gang.isPresent()).isPresent()) {
      gang.reportInvalid(
          gang.isPresent()
              ? "field cannot be set once created"
              : "field cannot be cleared once set",
          "null");
    } else if (gang.isPresent() && gang.field("minCount").requireNonEmpty()) {
      DeclarativeValidation.requireAtLeast(gang.field("minCount"), 1);
    }
  }
}
