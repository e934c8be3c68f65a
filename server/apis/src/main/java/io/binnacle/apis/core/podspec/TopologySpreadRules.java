package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.SelectorRules;
import io.binnacle.spi.value.TextValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Validates topology spread constraints, as upstream's `validateTopologySpreadConstraints` does.
final class TopologySpreadRules {
  private static final String DO_NOT_SCHEDULE = "DoNotSchedule";

  private TopologySpreadRules() {}

  static void check(ValidatedField constraints, PodValidationOptions options) {
    List<ValidatedField> items = constraints.items();
    Map<ConstraintKey, Integer> lastIndexes = new HashMap<>();
    for (int i = 0; i < items.size(); i++) {
      lastIndexes.put(ConstraintKey.of(items.get(i)), i);
    }
    for (int i = 0; i < items.size(); i++) {
      ValidatedField constraint = items.get(i);
      ValidatedField skew = constraint.field("maxSkew");
      skew.orZero().requireAtLeast(1, "must be greater than zero");
      constraint.field("topologyKey").requireNonEmpty("can not be empty");
      constraint
          .field("whenUnsatisfiable")
          .requireOneOf(List.of(DO_NOT_SCHEDULE, "ScheduleAnyway"));
      // Like upstream, reports the earlier ones of equal constraints, not the last one.
      if (lastIndexes.getOrDefault(ConstraintKey.of(constraint), i) > i) {
        reportDuplicate(constraint);
      }
      checkMinDomains(constraint);
      for (String policy : List.of("nodeAffinityPolicy", "nodeTaintsPolicy")) {
        constraint.field(policy).checkEnumIfPresent(List.of("Honor", "Ignore"));
      }
      AffinityRules.checkLabelKeys(constraint);
      if (!options.allowInvalidSpreadSelectors()) {
        SelectorRules.check(constraint.field("labelSelector"));
      }
    }
  }

  /// The topology key and `whenUnsatisfiable` of a constraint, whose combination must be unique. It
  /// consists of [TextValue]s because clients cannot predict their hashes, and so cannot slow down
  /// the map with keys that collide.
  private record ConstraintKey(TextValue key, TextValue action) {
    static ConstraintKey of(ValidatedField constraint) {
      return new ConstraintKey(
          new TextValue(constraint.field("topologyKey").text()),
          new TextValue(constraint.field("whenUnsatisfiable").text()));
    }
  }

  private static void reportDuplicate(ValidatedField constraint) {
    String both =
        "{"
            + constraint.field("topologyKey").text()
            + ", "
            + constraint.field("whenUnsatisfiable").text()
            + "}";
    constraint.report(
        FieldError.duplicate(
            constraint.path() + ".{topologyKey, whenUnsatisfiable}", FieldError.quote(both)));
  }

  private static void checkMinDomains(ValidatedField constraint) {
    ValidatedField domains = constraint.field("minDomains");
    if (!domains.isPresent()) {
      return;
    }
    domains.orZero().requireAtLeast(1, "must be greater than zero");
    String action = constraint.field("whenUnsatisfiable").text();
    if (!action.equals(DO_NOT_SCHEDULE)) {
      domains.reportInvalid(
          "can only use minDomains if whenUnsatisfiable=" + DO_NOT_SCHEDULE + ", not " + action);
    }
  }
}
