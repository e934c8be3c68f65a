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
    if (!(before.value() instanceof ObjectValue old && after.value() instanceof ObjectValue now)) {
      return Values.equal(before.value(), after.value()) ? NONE : ofParts(before, after, level);
    }
    // Members usually keep their positions, so the equal ones can be left out without a search.
    ObjectValue.Builder oldRest = ObjectValue.builder(2);
    ObjectValue.Builder nowRest = ObjectValue.builder(2);
    for (int i = 0; i < Math.max(old.size(), now.size()); i++) {
      boolean isPair = i < old.size() && i < now.size() && old.nameAt(i).equals(now.nameAt(i));
      if (!isPair || !Values.equal(old.valueAt(i), now.valueAt(i))) {
        copyMember(old, i, oldRest);
        copyMember(now, i, nowRest);
      }
    }
    return ofParts(before.with(oldRest.build()), after.with(nowRest.build()), level);
  }

  private static void copyMember(ObjectValue from, int position, ObjectValue.Builder to) {
    if (position < from.size()) {
      to.append(from.nameAt(position), from.valueAt(position));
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
      FieldChanges below = between(old, now, level + 1);
      if (!below.isEmpty()) {
        written.add(new FieldSet.Branch(old.step(), below.written));
        removed.add(new FieldSet.Branch(old.step(), below.removed));
      }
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
