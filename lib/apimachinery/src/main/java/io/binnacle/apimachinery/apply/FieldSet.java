package io.binnacle.apimachinery.apply;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// A set of fields within a value, as a tree of steps. At each node, the value there can be in the
/// set itself, have fields below it that are, or both. Immutable. Operations return the same
/// instance for what they do not change, so that it is neither compared nor encoded again.
public final class FieldSet {
  static final FieldSet EMPTY = new FieldSet(false, List.of());

  /// Only the value itself.
  static final FieldSet SELF = new FieldSet(true, List.of());

  private static final Comparator<Branch> BY_STEP = (a, b) -> a.step().compareTo(b.step());

  private final boolean hasSelf;

  /// Sorted by step, and none is empty.
  private final List<Branch> branches;

  /// The fields at and below a step.
  record Branch(Step step, FieldSet fields) {}

  private FieldSet(boolean hasSelf, List<Branch> branches) {
    this.hasSelf = hasSelf;
    this.branches = branches;
  }

  /// @param branches in any order, even empty or with equal steps; the list is taken over
  static FieldSet of(boolean hasSelf, List<Branch> branches) {
    branches.removeIf(branch -> branch.fields().isEmpty());
    for (int i = 1; i < branches.size(); i++) {
      if (BY_STEP.compare(branches.get(i - 1), branches.get(i)) >= 0) {
        return sorted(hasSelf, sortAndJoin(branches));
      }
    }
    return sorted(hasSelf, branches);
  }

  private static List<Branch> sortAndJoin(List<Branch> branches) {
    branches.sort(BY_STEP);
    List<Branch> joined = new ArrayList<>(branches.size());
    for (Branch branch : branches) {
      if (joined.isEmpty() || BY_STEP.compare(joined.getLast(), branch) != 0) {
        joined.add(branch);
      } else {
        Branch last = joined.removeLast();
        joined.add(new Branch(last.step(), last.fields().union(branch.fields())));
      }
    }
    return joined;
  }

  private static FieldSet sorted(boolean hasSelf, List<Branch> branches) {
    if (branches.isEmpty()) {
      return hasSelf ? SELF : EMPTY;
    }
    return new FieldSet(hasSelf, branches);
  }

  /// Returns the set of the field that these members lead to; empty if there are none.
  static FieldSet ofNames(String... path) {
    FieldSet set = SELF;
    for (String name : List.of(path).reversed()) {
      set = new FieldSet(false, List.of(new Branch(Step.member(name), set)));
    }
    return set.withoutSelf();
  }

  /// Returns the set of fields that are each written like `metadata.labels`.
  static FieldSet ofPaths(String... paths) {
    return Stream.of(paths)
        .map(path -> ofNames(path.split("\\.", -1)))
        .reduce(EMPTY, FieldSet::union);
  }

  boolean isEmpty() {
    return !hasSelf && branches.isEmpty();
  }

  boolean hasSelf() {
    return hasSelf;
  }

  /// Returns the branches in order. The caller must not modify the list.
  List<Branch> branches() {
    return branches;
  }

  FieldSet at(Step step) {
    int position = Collections.binarySearch(branches, new Branch(step, EMPTY), BY_STEP);
    return position < 0 ? EMPTY : branches.get(position).fields();
  }

  FieldSet withoutSelf() {
    return hasSelf ? sorted(false, branches) : this;
  }

  FieldSet union(FieldSet other) {
    if (other.isEmpty() || Values.identical(this, other)) {
      return this;
    }
    if (isEmpty()) {
      return other;
    }
    List<Branch> both = new ArrayList<>(branches);
    both.addAll(other.branches);
    return of(hasSelf || other.hasSelf, both);
  }

  FieldSet intersection(FieldSet other) {
    return other.isEmpty()
        ? EMPTY
        : map(hasSelf && other.hasSelf, (step, fields) -> fields.intersection(other.at(step)));
  }

  /// Returns this set without the fields of the other. Fields below those stay.
  FieldSet minus(FieldSet other) {
    return other.isEmpty()
        ? this
        : map(hasSelf && !other.hasSelf, (step, fields) -> fields.minus(other.at(step)));
  }

  /// Returns this set without the fields of the other and all below them.
  FieldSet outside(FieldSet other) {
    if (other.hasSelf) {
      return EMPTY;
    }
    return other.isEmpty() ? this : map(hasSelf, (step, fields) -> fields.outside(other.at(step)));
  }

  /// Returns the set with each branch replaced.
  FieldSet map(boolean withSelf, BiFunction<Step, FieldSet, FieldSet> replacement) {
    List<Branch> changed = null;
    for (int i = 0; i < branches.size(); i++) {
      Branch branch = branches.get(i);
      FieldSet fields = replacement.apply(branch.step(), branch.fields());
      if (changed == null && !Values.identical(fields, branch.fields())) {
        changed = new ArrayList<>(branches.subList(0, i));
      }
      if (changed != null && !fields.isEmpty()) {
        changed.add(new Branch(branch.step(), fields));
      }
    }
    if (changed == null) {
      return withSelf == hasSelf ? this : sorted(withSelf, branches);
    }
    return sorted(withSelf, changed);
  }

  /// Returns the fields as messages list them: those of a level before those below them.
  List<String> paths() {
    MessageLines paths = new MessageLines();
    addPaths("", paths);
    return paths.lines();
  }

  private void addPaths(String prefix, MessageLines paths) {
    for (Branch branch : branches) {
      if (branch.fields().hasSelf && !paths.isFull()) {
        paths.add(prefix + branch.step());
      }
    }
    for (Branch branch : branches) {
      if (!paths.isFull()) {
        branch.fields().addPaths(prefix + branch.step(), paths);
      }
    }
  }

  @Override
  public boolean equals(Object other) {
    if (this == other) {
      return true;
    }
    if (!(other instanceof FieldSet that)
        || hasSelf != that.hasSelf
        || branches.size() != that.branches.size()) {
      return false;
    }
    for (int i = 0; i < branches.size(); i++) {
      Branch mine = branches.get(i);
      Branch theirs = that.branches.get(i);
      if (BY_STEP.compare(mine, theirs) != 0 || !mine.fields().equals(theirs.fields())) {
        return false;
      }
    }
    return true;
  }

  /// Leaves out the steps, since equal ones can be written in two ways.
  @Override
  public int hashCode() {
    return 31 * branches.stream().map(Branch::fields).toList().hashCode() + (hasSelf ? 1 : 0);
  }

  @Override
  public String toString() {
    return paths().toString();
  }
}
