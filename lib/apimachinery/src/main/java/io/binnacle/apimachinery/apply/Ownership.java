package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.Shape.Leaf;
import io.binnacle.apimachinery.apply.Shape.ListShape;
import io.binnacle.apimachinery.apply.Shape.ObjectShape;
import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides who owns which fields after a write to one endpoint. Changes only the [ManagedFields]
/// that it is given, which are undefined if it throws.
final class Ownership {
  /// The fields that no manager owns, since they identify the object or the server sets them.
  static final FieldSet UNOWNED =
      FieldSet.ofPaths(
          "apiVersion",
          "kind",
          "metadata",
          "metadata.clusterName",
          "metadata.creationTimestamp",
          "metadata.generation",
          "metadata.managedFields",
          "metadata.name",
          "metadata.namespace",
          "metadata.resourceVersion",
          "metadata.selfLink",
          "metadata.uid");

  private final VersionConverter converter;
  private final String apiVersion;
  private final ResetFields reset;

  /// @param apiVersion the version that the endpoint serves
  /// @param reset the fields that the endpoint resets
  Ownership(VersionConverter converter, String apiVersion, ResetFields reset) {
    this.converter = converter;
    this.apiVersion = apiVersion;
    this.reset = reset;
  }

  /// An object before and after a write, in the version of the endpoint.
  ///
  /// @param changes the differences, without the fields that the endpoint resets
  record Write(TypedObject before, TypedObject after, FieldChanges changes) {}

  FieldChanges changes(TypedObject before, TypedObject after) throws SchemaMismatchException {
    if (converter.mayMismatch()) {
      ShapeCheck.STORED.requireBoth(before, after);
    }
    return FieldChanges.between(Part.root(before), Part.root(after)).map(reset::filter);
  }

  /// Records an update. It never conflicts, and its manager gains the fields that it wrote.
  void update(ManagedFields managed, Write write, ManagerId self, Instant now)
      throws SchemaMismatchException {
    followSchemas(managed, write.before());
    ManagerEntry stored = managed.get(self);
    takeChangedFields(managed, write, null);
    FieldSet written = write.changes().written().minus(UNOWNED);
    if (!written.isEmpty()) {
      ManagerEntry rest = managed.get(self);
      FieldSet owned = rest == null ? written : written.union(rest.fields());
      managed.put(entry(self, stored, owned).at(time(now)));
    }
    managed.limitUpdaters();
  }

  /// The outcome of an apply.
  ///
  /// @param object the object after it; the live one if that is equal
  /// @param taken the fields that it changed although other managers owned them
  record Applied(ObjectValue object, FieldConflicts taken) {}

  /// Records an apply as if it were forced. Its manager owns exactly the fields that it sent.
  Applied apply(
      ManagedFields managed, TypedObject live, ObjectValue sent, ManagerId self, Instant now)
      throws SchemaMismatchException {
    Optional<String> lastTime = managed.timeOf(self);
    followSchemas(managed, live);
    ManagerEntry previous = managed.get(self);
    TypedObject result = live.with(Merge.of(live, sent));
    FieldSet fields = reset.filter(Part.root(live.with(sent)).fields());
    ManagerEntry current = entry(self, previous, fields.minus(UNOWNED));
    if (previous != null
        && !previous.fields().isEmpty()
        && (!Values.identical(current, previous)
            || Release.hasBareContainer(Part.root(result), current.fields())
            // What another version cannot express is lost on the way.
            || managed.all().stream().anyMatch(other -> !other.apiVersion().equals(apiVersion)))) {
      requireMatchInOtherVersions(managed, live);
      // With the name among its fields, the manager keeps `metadata` from being removed.
      managed.put(current.with(fields));
      result = Release.of(result, apiVersion, previous, managed.all(), converter);
    }
    boolean isSame = Values.equal(result.object(), live.object());
    managed.put(current.at(isSame ? lastTime : time(now)));
    FieldConflicts taken =
        takeChangedFields(managed, new Write(live, result, changes(live, result)), self);
    return new Applied(isSame ? live.object() : result.object(), taken);
  }

  /// Like kube-apiserver, reports an object that does not match the version of one of its managers
  /// before any error from removing fields. [#changesIn] does so for writes that remove none.
  private void requireMatchInOtherVersions(ManagedFields managed, TypedObject live)
      throws SchemaMismatchException {
    Set<String> checked = new HashSet<>(Set.of(apiVersion));
    for (ManagerEntry entry : managed.all()) {
      if (checked.add(entry.apiVersion())) {
        Optional<TypedObject> converted = converter.convert(live.object(), entry.apiVersion());
        if (converted.isPresent()) {
          ShapeCheck.SENT.require(converted.get(), "");
        }
      }
    }
  }

  /// Most managers own the same fields as before, and then keep their entry.
  private ManagerEntry entry(ManagerId self, @Nullable ManagerEntry before, FieldSet fields) {
    return before != null && before.apiVersion().equals(apiVersion)
        ? before.with(fields)
        : new ManagerEntry(self, apiVersion, fields, Optional.empty());
  }

  private static Optional<String> time(Instant now) {
    return Optional.of(now.truncatedTo(ChronoUnit.SECONDS).toString());
  }

  /// Takes the written and removed fields from their managers, and drops managers without fields.
  ///
  /// @param applier the manager that loses nothing; null for an update, which has no conflicts
  private FieldConflicts takeChangedFields(
      ManagedFields managed, Write write, @Nullable ManagerId applier)
      throws SchemaMismatchException {
    Map<String, FieldChanges> byVersion = new HashMap<>();
    Map<ManagerId, FieldSet> taken = new HashMap<>();
    for (ManagerEntry entry : managed.all()) {
      if (entry.id().equals(applier)) {
        managed.putOrRemove(entry);
        continue;
      }
      FieldChanges changes =
          entry.apiVersion().equals(apiVersion)
              ? write.changes()
              : byVersion.get(entry.apiVersion());
      if (changes == null) {
        changes = changesIn(entry.apiVersion(), write);
        byVersion.put(entry.apiVersion(), changes);
      }
      if (applier != null) {
        taken.put(entry.id(), entry.fields().intersection(changes.written()));
      }
      managed.putOrRemove(entry.with(changes.untouched(entry.fields())));
    }
    return new FieldConflicts(taken);
  }

  private FieldChanges changesIn(String version, Write write) throws SchemaMismatchException {
    Optional<TypedObject> before = converter.convert(write.before().object(), version);
    Optional<TypedObject> after = converter.convert(write.after().object(), version);
    if (before.isEmpty() || after.isEmpty()) {
      return FieldChanges.NONE;
    }
    // Unlike in the version of the request, kube-apiserver accepts no duplicate keys here.
    ShapeCheck.SENT.require(before.get(), "");
    ShapeCheck.SENT.require(after.get(), "failed to convert new object: ");
    FieldChanges changes = FieldChanges.between(Part.root(before.get()), Part.root(after.get()));
    return reset.otherVersions().test(version) ? changes.map(reset::filter) : changes;
  }

  /// Drops the managers of versions that are no longer served, and adapts the others to the current
  /// schema of their version.
  private void followSchemas(ManagedFields managed, TypedObject live) {
    for (ManagerEntry entry : managed.all()) {
      String version = entry.apiVersion();
      Optional<ObjectShape> shape = Optional.of(live.shape());
      if (!version.equals(apiVersion)) {
        shape =
            converter.serves(live.object(), version)
                ? converter.shapeOf(version)
                : Optional.empty();
      }
      shape.ifPresentOrElse(
          current -> managed.put(entry.with(coarsen(entry.fields(), current))),
          () -> managed.remove(entry.id()));
    }
  }

  /// A manager that owns parts of a value that has become atomic owns all of it. Otherwise another
  /// manager could replace those parts without a conflict.
  private static FieldSet coarsen(FieldSet fields, Shape shape) {
    return fields.map(
        fields.hasSelf(),
        (step, below) -> {
          Shape inner = below.branches().isEmpty() ? Leaf.UNDECLARED : shapeAt(shape, step);
          if (inner instanceof Leaf) {
            return below;
          }
          return inner.atomic() ? FieldSet.SELF : coarsen(below, inner);
        });
  }

  private static Shape shapeAt(Shape shape, Step step) {
    boolean isMember = step.kind() == Step.Kind.MEMBER;
    return switch (shape.of(isMember ? ObjectValue.empty() : ListValue.empty())) {
      case ObjectShape members when isMember -> members.property(step.name()).shape();
      case ListShape list when !isMember -> list.items();
      default -> Leaf.UNDECLARED;
    };
  }
}
