package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Removes from an object the fields that a manager applied before but no longer applies, and that
/// no other manager owns, as `merge.Updater.prune` of structured-merge-diff does. Pure.
record Pruner(VersionConverter converter) {

  /// Returns the object without the fields to remove.
  ///
  /// @param merged the object into which the configuration was merged
  /// @param managers the managers, with the new fields of the applying one
  /// @param apiVersion the version of the object
  /// @param last the fields that the manager applied before
  TypedObject prune(
      TypedObject merged,
      Map<ManagerId, VersionedSet> managers,
      String apiVersion,
      VersionedSet last)
      throws SchemaMismatchException {
    Optional<TypedObject> converted = converter.convert(merged.object(), last.apiVersion());
    if (converted.isEmpty()) {
      return merged;
    }
    TypedObject whole = converted.get();
    if (converter.mayMismatch() && !last.apiVersion().equals(apiVersion)) {
      MergeUpdater.throwIfAny(
          "failed to prune fields: failed to convert merged object to last applied version: ",
          ValidatingWalker.errorsOfStored(whole.type().typeDef(), whole.object()));
    }
    FieldSet before = NamedFields.ensureMembers(last.fields(), whole.type().typeDef());
    TypedObject pruned = remove(whole, before);
    pruned = addBackOwnedItems(whole, pruned, last.apiVersion(), managers);
    pruned = addBackDanglingItems(whole, pruned, before, last.apiVersion());
    return converter.convert(pruned.object(), apiVersion).orElse(merged);
  }

  private static TypedObject remove(TypedObject object, FieldSet fields)
      throws SchemaMismatchException {
    return new TypedObject(
        MergeUpdater.toObject(
            RemovingWalker.remove(object.type().typeDef(), object.object(), fields)),
        object.type());
  }

  /// Adds back the removed items that some manager owns. Begins with the managers of the version in
  /// which fields were removed.
  private TypedObject addBackOwnedItems(
      TypedObject merged,
      TypedObject pruned,
      String apiVersion,
      Map<ManagerId, VersionedSet> managers)
      throws SchemaMismatchException {
    Map<String, FieldSet> byVersion = new LinkedHashMap<>();
    byVersion.put(apiVersion, FieldSet.EMPTY);
    for (VersionedSet owned : managers.values()) {
      byVersion.merge(owned.apiVersion(), owned.fields(), FieldSet::union);
    }
    TypedObject whole = merged;
    TypedObject rest = pruned;
    for (Map.Entry<String, FieldSet> entry : byVersion.entrySet()) {
      Optional<TypedObject> convertedMerged = converter.convert(whole.object(), entry.getKey());
      Optional<TypedObject> convertedPruned = converter.convert(rest.object(), entry.getKey());
      if (convertedMerged.isEmpty() || convertedPruned.isEmpty() || entry.getValue().isEmpty()) {
        continue;
      }
      whole = convertedMerged.get();
      TypeDef type = whole.type().typeDef();
      FieldSet all = fieldSet(whole);
      FieldSet kept =
          fieldSet(convertedPruned.get()).union(NamedFields.ensureMembers(entry.getValue(), type));
      rest = remove(whole, all.difference(kept));
    }
    return rest;
  }

  /// Adds back removed items that the applying manager never owned.
  private TypedObject addBackDanglingItems(
      TypedObject merged, TypedObject pruned, FieldSet before, String apiVersion)
      throws SchemaMismatchException {
    Optional<TypedObject> rest = converter.convert(pruned.object(), apiVersion);
    if (rest.isEmpty()) {
      return merged;
    }
    return remove(merged, fieldSet(merged).difference(fieldSet(rest.get())).intersection(before));
  }

  private static FieldSet fieldSet(TypedObject object) throws SchemaMismatchException {
    TypeDef type = object.type().typeDef();
    return NamedFields.ensureMembers(FieldSetWalker.toFieldSet(type, object.object()), type);
  }
}
