package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// What a write does to the fields of an object.
///
/// A value without parts changes as a whole. A value with parts changes itself only if it appears,
/// disappears or gets another JSON type; otherwise just its parts do.
///
/// @param written the fields that are new or have another value
/// @param removed the fields that are gone
record FieldChanges(FieldSet written, FieldSet removed) {
  static final FieldChanges NONE = new FieldChanges(FieldSet.EMPTY, FieldSet.EMPTY);
  private static final FieldChanges WRITTEN = new FieldChanges(FieldSet.SELF, FieldSet.EMPTY);

  /// Most of an object is unchanged, and equality is the cheapest way to see that. But each level
  /// above a change repeats the test, so deeper levels go without it.
  private static final int LEVELS_WITH_SHORTCUT = 12;

  static FieldChanges between(Part before, Part after) throws SchemaMismatchException {
    return between(before, after, 0).map(FieldSet::withoutSelf);
  }

  private static FieldChanges between(Part before, Part after, int level)
      throws SchemaMismatchException {
    if (!before.hasParts() && !after.hasParts()) {
      if (Values.equal(before.value(), after.value())) {
        return NONE;
      }
      after.requireDeclared();
      return WRITTEN;
    }
    if (level >= LEVELS_WITH_SHORTCUT) {
      return Values.identical(before.value(), after.value()) ? NONE : ofParts(before, after, level);
    }
    if (before.hasShapeOf(after)
        && before.value() instanceof ObjectValue old
        && after.value() instanceof ObjectValue now) {
      return ofMembers(before, old, now, level);
    }
    return Values.equal(before.value(), after.value()) ? NONE : ofParts(before, after, level);
  }

  /// Does the same as [#ofParts] for two objects with the shape of `parent`, but creates no parts
  /// for their equal members.
  private static FieldChanges ofMembers(Part parent, ObjectValue old, ObjectValue now, int level)
      throws SchemaMismatchException {
    List<FieldSet.Branch> written = new ArrayList<>();
    List<FieldSet.Branch> removed = new ArrayList<>();
    int added = now.size();
    for (int i = 0; i < old.size(); i++) {
      String name = old.nameAt(i);
      int position = i < now.size() && now.nameAt(i).equals(name) ? i : now.positionOf(name);
      if (position < 0) {
        removed.add(everything(parent.member(old, i)));
        continue;
      }
      added--;
      if (!Values.equal(old.valueAt(i), now.valueAt(position))) {
        Part member = parent.member(old, i);
        between(member, parent.member(now, position), level + 1)
            .addTo(member.step(), written, removed);
      }
    }
    for (int i = 0; added > 0 && i < now.size(); i++) {
      if (!old.has(now.nameAt(i))) {
        written.add(everything(parent.member(now, i)));
      }
    }
    return new FieldChanges(FieldSet.of(false, written), FieldSet.of(false, removed));
  }

  private void addTo(
      Step step, List<FieldSet.Branch> allWritten, List<FieldSet.Branch> allRemoved) {
    if (!written.isEmpty()) {
      allWritten.add(new FieldSet.Branch(step, written));
    }
    if (!removed.isEmpty()) {
      allRemoved.add(new FieldSet.Branch(step, removed));
    }
  }

  private static FieldChanges ofParts(Part before, Part after, int level)
      throws SchemaMismatchException {
    List<FieldSet.Branch> written = new ArrayList<>();
    List<FieldSet.Branch> removed = new ArrayList<>();
    int inBoth = 0;
    for (Part old : before.distinctParts()) {
      Part now = after.find(old.step());
      if (now == null) {
        removed.add(everything(old));
        continue;
      }
      inBoth++;
      between(old, now, level + 1).addTo(old.step(), written, removed);
    }
    if (inBoth < after.distinctParts().size()) {
      for (Part now : after.distinctParts()) {
        if (before.find(now.step()) == null) {
          written.add(everything(now));
        }
      }
    }
    return new FieldChanges(
        FieldSet.of(!before.hasShapeOf(after), written), FieldSet.of(false, removed));
  }

  private static FieldSet.Branch everything(Part part) throws SchemaMismatchException {
    part.requireDeclared();
    if (!part.hasParts()) {
      return new FieldSet.Branch(part.step(), FieldSet.SELF);
    }
    List<FieldSet.Branch> below = new ArrayList<>();
    for (Part inner : part.distinctParts()) {
      below.add(everything(inner));
    }
    return new FieldSet.Branch(part.step(), FieldSet.of(true, below));
  }

  boolean isEmpty() {
    return written.isEmpty() && removed.isEmpty();
  }

  FieldChanges map(UnaryOperator<FieldSet> filter) {
    return new FieldChanges(filter.apply(written), filter.apply(removed));
  }

  /// Returns the fields of a set that the write leaves alone.
  FieldSet untouched(FieldSet fields) {
    return fields.minus(written).minus(removed);
  }
}
