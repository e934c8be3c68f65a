package io.binnacle.structural;

import io.binnacle.cel.step.Variables;
import io.binnacle.cel.value.CelOptional;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.ValueSchema;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A value that rules are evaluated for, and its place in the object.
///
/// @param old the old value; null if there is none, or if it is JSON's null
/// @param enclosing the object or list that contains the value; null at the top
/// @param isCorrelated whether ratcheting (KEP-4008) compares the value with the old one
record RuleSubject(
    RuleNode node,
    Value value,
    @Nullable Value old,
    @Nullable RuleSubject enclosing,
    boolean isCorrelated) {

  RuleSubject {
    old = old == NullValue.NULL ? null : old;
  }

  /// Returns the subject for an item or a member of the value.
  RuleSubject part(RuleNode rules, Value part, @Nullable Value oldPart) {
    return new RuleSubject(rules, part, oldPart, this, isCorrelated && oldPart != null);
  }

  RuleSubject member(String name, RuleNode rules, Value member) {
    Value oldMember = Correlation.oldMember(old, name, rules.schema());
    // The old object was converted to the new one's version, so these two always seem unchanged.
    return enclosing == null && (name.equals("apiVersion") || name.equals("kind"))
        ? new RuleSubject(rules, member, oldMember, null, /* isCorrelated= */ false)
        : part(rules, member, oldMember);
  }

  /// Returns the subject for a schema in `allOf`, within which nothing is correlated.
  RuleSubject inAllOf(RuleNode rules) {
    return new RuleSubject(rules, value, old, enclosing, /* isCorrelated= */ false);
  }

  /// Returns whether an update may keep a violation here: it may if the nearest correlated value,
  /// from this one outward, did not change.
  boolean isUnchanged() {
    if (!isCorrelated) {
      return enclosing != null && enclosing.isUnchanged();
    }
    return old != null && Correlation.isUnchanged(value, old, node.schema());
  }

  Variables variables(boolean hasOptionalOldSelf) {
    ValueSchema schema = node.valueSchema().orElseThrow();
    return name -> {
      if (name.equals("self")) {
        return Optional.of(schema.toCelValue(value));
      }
      Optional<CelValue> oldSelf =
          Optional.ofNullable(old).filter(_ -> node.usesOldSelf()).map(schema::toCelValue);
      return hasOptionalOldSelf
          ? Optional.of(oldSelf.<CelValue>map(CelOptional::of).orElse(CelOptional.NONE))
          : oldSelf;
    };
  }
}
