package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Removes the fields that a manager has stopped applying, unless a manager still owns them.
///
/// Managers name fields in different API versions, and only objects can be converted, not field
/// sets. So the fields that must stay are collected in an object, the survivors: first those that
/// the manager did not apply, then, version by version, those that someone owns.
final class Release {
  private Release() {}

  /// @param merged the object with the new configuration merged in
  /// @param apiVersion the version of that object
  /// @param previous what the manager applied before
  /// @param owners all managers, this one with what it applies now
  static TypedObject of(
      TypedObject merged,
      String apiVersion,
      ManagerEntry previous,
      Collection<ManagerEntry> owners,
      VersionConverter converter)
      throws SchemaMismatchException {
    String version = previous.apiVersion();
    TypedObject whole = converter.convert(merged.object(), version).orElse(null);
    if (whole == null) {
      return merged;
    }
    if (converter.mayMismatch() && !version.equals(apiVersion)) {
      ShapeCheck.STORED.require(
          whole,
          "failed to prune fields: failed to convert merged object to last applied version: ");
    }
    Map<String, FieldSet> ownedByVersion = new LinkedHashMap<>(Map.of(version, FieldSet.EMPTY));
    owners.forEach(
        owner -> ownedByVersion.merge(owner.apiVersion(), owner.fields(), FieldSet::union));

    TypedObject survivors = Sweep.INSIDE.of(whole, ObjectValue.empty(), previous.fields());
    TypedObject source = whole;
    for (Map.Entry<String, FieldSet> owned : ownedByVersion.entrySet()) {
      Optional<TypedObject> all = converter.convert(source.object(), owned.getKey());
      Optional<TypedObject> kept = converter.convert(survivors.object(), owned.getKey());
      if (all.isPresent() && !owned.getKey().equals(version)) {
        ShapeCheck.SENT.require(
            all.get(),
            "failed to prune fields: failed add back owned items: failed to convert merged object"
                + " at version "
                + owned.getKey()
                + ": ");
      }
      if (all.isPresent() && kept.isPresent() && !owned.getValue().isEmpty()) {
        source = all.get();
        survivors = Sweep.OUTSIDE.of(source, kept.get().object(), owned.getValue());
      }
    }
    // What was lost on the way but never applied by this manager stays too.
    Optional<TypedObject> kept = converter.convert(survivors.object(), version);
    TypedObject result =
        kept.isEmpty() ? whole : Sweep.INSIDE.of(whole, kept.get().object(), previous.fields());
    return converter.convert(result.object(), apiVersion).orElse(merged);
  }

  /// Returns whether a set has an object or a list, but none of its parts. Only then can applying
  /// the same fields again remove something: the container goes if nobody owns a part of it.
  static boolean hasBareContainer(Part part, FieldSet set) throws SchemaMismatchException {
    for (FieldSet.Branch branch : set.branches()) {
      Part inner = part.find(branch.step());
      if (inner != null
          && inner.hasParts()
          && (branch.fields().branches().isEmpty() || hasBareContainer(inner, branch.fields()))) {
        return true;
      }
    }
    return false;
  }

  /// Removes from an object the fields inside or outside of a set, except those that a second
  /// object has. An object or a list that loses all its parts becomes null.
  private enum Sweep {
    INSIDE,
    OUTSIDE;

    TypedObject of(TypedObject typed, ObjectValue spared, FieldSet set)
        throws SchemaMismatchException {
      Value rest = of(Part.root(typed), Part.root(typed.shape(), spared), set);
      return typed.with(rest instanceof ObjectValue object ? object : ObjectValue.empty());
    }

    private Value of(Part parent, @Nullable Part spared, FieldSet set)
        throws SchemaMismatchException {
      if ((this == INSIDE && set.branches().isEmpty())
          || (spared != null && Values.identical(spared.value(), parent.value()))) {
        return parent.value();
      }
      List<Part> kept = new ArrayList<>();
      for (Part part : parent.parts()) {
        FieldSet below = set.at(part.step());
        // Whoever owns something in a struct or a list that the schema names has a share in it.
        boolean isInside = part.isNamed() ? !below.isEmpty() : below.hasSelf();
        Part twin = spared == null ? null : spared.find(part.step());
        if (isInside != (this == INSIDE) || hasFields(twin) || !hasFields(part)) {
          // Items that share a step stay or go as a whole.
          Part distinct = parent.find(part.step());
          kept.add(
              distinct != null && distinct.hasParts() ? part.with(of(part, twin, below)) : part);
        }
      }
      return parent.assemble(kept);
    }

    /// Returns whether the part or something below it can be owned.
    private static boolean hasFields(@Nullable Part part) throws SchemaMismatchException {
      if (part == null || part.isOwnable()) {
        return part != null;
      }
      for (Part inner : part.parts()) {
        if (hasFields(inner)) {
          return true;
        }
      }
      return false;
    }
  }
}
