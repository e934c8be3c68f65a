package io.binnacle.customresources;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.customresources.CrdConditions.Condition;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Decides which names of a CustomResourceDefinition are accepted: those that no other definition
/// of its group has, as upstream's `NamingConditionController`. Pure.
///
/// @param names the names for `status.acceptedNames`
/// @param condition the condition `NamesAccepted`
record AcceptedNames(ObjectValue names, Condition condition) {
  private static final String SHORT_NAMES = "shortNames";

  /// The accepted names of all definitions of a group.
  ///
  /// @param resources plural, singular and short names
  /// @param kinds kinds and list kinds
  private record UsedNames(Set<String> resources, Set<String> kinds) {
    static UsedNames of(String group, Collection<ObjectValue> definitions) {
      UsedNames used = new UsedNames(new HashSet<>(), new HashSet<>());
      for (ObjectValue definition : definitions) {
        if (definition.text("spec", "group").orElse("").equals(group)) {
          ObjectValue names =
              definition.object("status", "acceptedNames").orElse(ObjectValue.empty());
          used.resources.add(names.text("plural").orElse(""));
          used.resources.add(names.text("singular").orElse(""));
          used.resources.addAll(names.texts(SHORT_NAMES));
          used.kinds.add(names.text("kind").orElse(""));
          used.kinds.add(names.text("listKind").orElse(""));
        }
      }
      return used;
    }
  }

  /// Decides which names of one definition are accepted.
  ///
  /// @param definitions all definitions, this one included
  static AcceptedNames of(ObjectValue definition, Collection<ObjectValue> definitions) {
    UsedNames used = UsedNames.of(definition.text("spec", "group").orElse(""), definitions);
    ObjectValue requested = definition.object("spec", "names").orElse(ObjectValue.empty());
    ObjectValue accepted = definition.object("status", "acceptedNames").orElse(ObjectValue.empty());
    Condition condition =
        new Condition(
            CrdConditions.NAMES_ACCEPTED, CrdConditions.TRUE, "NoConflicts", "no conflicts found");
    ObjectValue names = accepted;
    for (String member : List.of("plural", "singular")) {
      String name = requested.text(member).orElse("");
      if (isFree(name, accepted.text(member).orElse(""), used.resources)) {
        names = withMember(names, requested, member);
      } else {
        condition = conflict(member, inUseMessage(name));
      }
    }
    List<String> acceptedShortNames = accepted.texts(SHORT_NAMES);
    List<String> conflicts =
        requested.texts(SHORT_NAMES).stream()
            .filter(name -> !acceptedShortNames.contains(name) && used.resources.contains(name))
            .map(AcceptedNames::inUseMessage)
            .distinct()
            .toList();
    if (conflicts.isEmpty()) {
      names = withMember(names, requested, SHORT_NAMES);
    } else {
      condition = conflict(SHORT_NAMES, AggregateError.message(conflicts));
    }
    for (String member : List.of("kind", "listKind")) {
      String name = requested.text(member).orElse("");
      if (isFree(name, accepted.text(member).orElse(""), used.kinds)) {
        names = withMember(names, requested, member);
      } else {
        condition = conflict(member, inUseMessage(name));
      }
    }
    return new AcceptedNames(withMember(names, requested, "categories"), condition);
  }

  private static boolean isFree(String name, String accepted, Set<String> used) {
    return name.equals(accepted) || !used.contains(name);
  }

  private static String inUseMessage(String name) {
    return FieldError.quote(name) + " is already in use";
  }

  private static Condition conflict(String member, String message) {
    return new Condition(
        CrdConditions.NAMES_ACCEPTED,
        CrdConditions.FALSE,
        Character.toUpperCase(member.charAt(0)) + member.substring(1) + "Conflict",
        message);
  }

  /// Copies a member of the requested names.
  private static ObjectValue withMember(ObjectValue names, ObjectValue requested, String member) {
    Value value = requested.get(member).orElse(ListValue.empty());
    return value.equals(ListValue.empty()) ? names.without(member) : names.with(member, value);
  }
}
