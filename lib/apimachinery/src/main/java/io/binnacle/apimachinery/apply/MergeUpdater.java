package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.VersionConverter.ObjectType;
import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Merges applied configurations into objects, and computes the managers of an object after an
/// update or an apply, as `merge.Updater` of structured-merge-diff does. Pure.
///
/// @param converter converts between the versions of the kind
/// @param resetFields the fields that the endpoint resets
/// @param stripped the fields that no manager owns
record MergeUpdater(VersionConverter converter, ResetFields resetFields, FieldSet stripped) {

  /// Compares an object before and after an update. Leaves out the fields that the endpoint resets.
  Comparison compare(TypedObject live, TypedObject updated) throws SchemaMismatchException {
    if (converter.mayMismatch()) {
      throwIfAny("", ValidatingWalker.errorsOfStored(live.type().typeDef(), live.object()));
      throwIfAny("", ValidatingWalker.errorsOfStored(live.type().typeDef(), updated.object()));
    }
    return CompareWalker.compare(live.type().typeDef(), live.object(), updated.object())
        .without(resetFields);
  }

  static void throwIfAny(String prefix, String errors) throws SchemaMismatchException {
    if (!errors.isEmpty()) {
      throw new SchemaMismatchException(prefix + errors);
    }
  }

  /// Returns the managers after an update.
  ///
  /// @param live the object before the update
  /// @param updated the object after it, in the same version
  /// @param changes the differences between the two
  /// @param managers the managers before; not modified
  /// @param manager the id that owns the changed fields in the result; must not be in `managers`
  Map<ManagerId, VersionedSet> update(
      TypedObject live,
      TypedObject updated,
      Comparison changes,
      String apiVersion,
      Map<ManagerId, VersionedSet> managers,
      ManagerId manager)
      throws SchemaMismatchException {
    Map<ManagerId, VersionedSet> newManagers = inCurrentSchemas(live, apiVersion, managers);
    try {
      updateManagers(live, updated, changes, apiVersion, newManagers, manager, /* force= */ true);
    } catch (ConflictException forced) {
      throw new IllegalStateException("a forced change has no conflicts", forced);
    }
    FieldSet fields = resetFields.filter(changes.modified().union(changes.added()));
    if (!fields.isEmpty()) {
      newManagers.put(manager, VersionedSet.forUpdate(fields, apiVersion));
    }
    return newManagers;
  }

  /// The result of an apply.
  ///
  /// @param object the merged object
  /// @param managers the managers after the apply
  record ApplyResult(ObjectValue object, Map<ManagerId, VersionedSet> managers) {}

  /// Merges an applied configuration into an object.
  ///
  /// @param live the object before the apply
  /// @param applied the applied configuration
  /// @param managers the managers before; not modified
  /// @param manager the applying manager
  /// @param force whether to take ownership of conflicting fields
  ApplyResult apply(
      TypedObject live,
      ObjectValue applied,
      String apiVersion,
      Map<ManagerId, VersionedSet> managers,
      ManagerId manager,
      boolean force)
      throws SchemaMismatchException, ConflictException {
    Map<ManagerId, VersionedSet> newManagers = inCurrentSchemas(live, apiVersion, managers);
    TypeDef.MapDef type = live.type().typeDef();
    ObjectValue merged = MergingWalker.merge(type, live.object(), applied);
    FieldSet fields = resetFields.filter(FieldSetWalker.toFieldSet(type, applied));
    Optional<VersionedSet> last = Optional.ofNullable(newManagers.get(manager));
    boolean isUnchanged =
        last.isPresent()
            && last.get().apiVersion().equals(apiVersion)
            && last.get().fields().equals(fields.difference(stripped));
    newManagers.put(manager, isUnchanged ? last.get() : VersionedSet.forApply(fields, apiVersion));
    TypedObject result = new TypedObject(merged, live.type());
    if (last.isPresent() && !last.get().fields().isEmpty() && !isUnchanged) {
      result = new Pruner(converter).prune(result, newManagers, apiVersion, last.get());
    }
    updateManagers(live, result, compare(live, result), apiVersion, newManagers, manager, force);
    return new ApplyResult(result.object(), newManagers);
  }

  /// Returns the managers whose version is still served, with their fields adapted to the current
  /// schema of that version.
  ///
  /// @param apiVersion the version of `live`
  private Map<ManagerId, VersionedSet> inCurrentSchemas(
      TypedObject live, String apiVersion, Map<ManagerId, VersionedSet> managers) {
    Map<ManagerId, VersionedSet> served = new LinkedHashMap<>();
    managers.forEach(
        (id, owned) ->
            typeOf(owned.apiVersion(), live, apiVersion)
                .map(type -> owned.with(AtomicFields.collapse(owned.fields(), type.typeDef())))
                .ifPresent(current -> served.put(id, current)));
    return served;
  }

  private Optional<ObjectType> typeOf(String version, TypedObject live, String liveVersion) {
    if (version.equals(liveVersion)) {
      return Optional.of(live.type());
    }
    return converter.serves(live.object(), version) ? converter.typeOf(version) : Optional.empty();
  }

  /// Takes the changed and removed fields from the managers that owned them, except from the one
  /// that made the change.
  ///
  /// @param force whether to take changed fields from other managers; otherwise each changed field
  ///   that another manager owns is a conflict
  private void updateManagers(
      TypedObject live,
      TypedObject changed,
      Comparison changes,
      String apiVersion,
      Map<ManagerId, VersionedSet> managers,
      ManagerId manager,
      boolean force)
      throws SchemaMismatchException, ConflictException {
    Map<String, Comparison> byVersion = new HashMap<>();
    byVersion.put(apiVersion, changes);
    Map<ManagerId, FieldSet> conflicts = new LinkedHashMap<>();
    Map<ManagerId, VersionedSet> reduced = new LinkedHashMap<>();
    for (Map.Entry<ManagerId, VersionedSet> entry : managers.entrySet()) {
      VersionedSet owned = entry.getValue();
      if (entry.getKey().equals(manager)) {
        continue;
      }
      Comparison versionChanges = byVersion.get(owned.apiVersion());
      if (versionChanges == null) {
        versionChanges = compareInVersion(live.object(), changed.object(), owned.apiVersion());
        byVersion.put(owned.apiVersion(), versionChanges);
      }
      if (versionChanges.isSame()) {
        continue;
      }
      FieldSet overlap =
          owned.fields().intersection(versionChanges.modified().union(versionChanges.added()));
      if (!overlap.isEmpty()) {
        conflicts.put(entry.getKey(), overlap);
      }
      reduced.put(
          entry.getKey(),
          owned.with(owned.fields().difference(overlap).difference(versionChanges.removed())));
    }
    if (!force && !conflicts.isEmpty()) {
      throw new ConflictException(conflicts);
    }
    managers.putAll(reduced);
    managers.values().removeIf(owned -> owned.fields().isEmpty());
  }

  private Comparison compareInVersion(ObjectValue live, ObjectValue changed, String apiVersion)
      throws SchemaMismatchException {
    Optional<TypedObject> before = converter.convert(live, apiVersion);
    Optional<TypedObject> after = converter.convert(changed, apiVersion);
    if (before.isEmpty() || after.isEmpty()) {
      return Comparison.SAME;
    }
    TypeDef type = before.get().type().typeDef();
    if (converter.mayMismatch()) {
      // Unlike in the version of the request, upstream accepts no duplicate keys here.
      throwIfAny("", ValidatingWalker.errors(type, before.get().object()));
      throwIfAny(
          "failed to convert new object: ", ValidatingWalker.errors(type, after.get().object()));
    }
    return CompareWalker.compare(type, before.get().object(), after.get().object())
        .without(resetsInAllVersions() ? resetFields : ResetFields.NONE);
  }

  boolean resetsInAllVersions() {
    return !(resetFields instanceof ResetFields.InOwnVersion);
  }

  /// Casts a value to an object. Null, which remains when all fields were removed, becomes an empty
  /// object.
  static ObjectValue toObject(Value value) {
    return switch (value) {
      case ObjectValue object -> object;
      case NullValue _ -> ObjectValue.empty();
      default -> throw new IllegalStateException("not an object");
    };
  }
}
