package io.binnacle.customresources;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.meta.v1.Condition;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Decides which names of a CRD are accepted: those that no other CRD of its group has. Pure.
///
/// @param names the names for `status.acceptedNames`
/// @param condition the condition `NamesAccepted`
record AcceptedNames(ObjectValue names, Condition condition) {
  static final String CONDITION = "NamesAccepted";

  /// The fields of `names`, in groups whose names must not collide. If several fields have a
  /// conflict, the condition reports the last one.
  private static final List<List<String>> NAMESPACES =
      List.of(List.of("plural", "singular", "shortNames"), List.of("kind", "listKind"));

  private static final Condition NO_CONFLICTS =
      Conditions.of(CONDITION, Conditions.TRUE, "NoConflicts", "no conflicts found");

  /// Decides which names of one CRD are accepted.
  ///
  /// @param crds all CRDs, this one included
  static AcceptedNames of(ObjectValue crd, Collection<ObjectValue> crds) {
    String group = crd.text("spec", "group").orElse("");
    List<ObjectValue> inGroup =
        crds.stream()
            .filter(other -> other.text("spec", "group").orElse("").equals(group))
            .map(AcceptedNames::current)
            .toList();
    ObjectValue requested = crd.object("spec", "names").orElse(ObjectValue.empty());
    AcceptedNames result = new AcceptedNames(current(crd), NO_CONFLICTS);
    for (List<String> fields : NAMESPACES) {
      Set<String> taken = new HashSet<>();
      inGroup.forEach(names -> fields.forEach(field -> taken.addAll(values(names, field))));
      for (String field : fields) {
        Set<String> clashes = new LinkedHashSet<>(values(requested, field));
        values(current(crd), field).forEach(clashes::remove);
        clashes.retainAll(taken);
        result =
            clashes.isEmpty() ? result.accept(field, requested) : result.refuse(field, clashes);
      }
    }
    return result.accept("categories", requested);
  }

  private static ObjectValue current(ObjectValue crd) {
    return crd.object("status", "acceptedNames").orElse(ObjectValue.empty());
  }

  private static List<String> values(ObjectValue names, String field) {
    return field.equals("shortNames") ? names.texts(field) : List.of(names.text(field).orElse(""));
  }

  private AcceptedNames accept(String field, ObjectValue requested) {
    Value value = requested.get(field).orElse(ListValue.empty());
    return new AcceptedNames(
        value.equals(ListValue.empty()) ? names.without(field) : names.with(field, value),
        condition);
  }

  private AcceptedNames refuse(String field, Set<String> clashes) {
    return new AcceptedNames(
        names,
        Conditions.of(
            CONDITION,
            Conditions.FALSE,
            Character.toUpperCase(field.charAt(0)) + field.substring(1) + "Conflict",
            AggregateError.message(
                clashes.stream()
                    .map(name -> FieldError.quote(name) + " is already in use")
                    .toList())));
  }
}
