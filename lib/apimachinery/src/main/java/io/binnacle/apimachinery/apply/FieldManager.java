package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.Ownership.Write;
import io.binnacle.apimachinery.apply.VersionConverter.TypedObject;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Tracks which field manager owns which fields, and performs server-side apply, for one endpoint
/// of a kind: the resource or a subresource. Immutable and thread-safe.
///
/// Its results and error messages are those of kube-apiserver.
public final class FieldManager {
  /// The manager of the fields that an object had before the first apply to it.
  private static final String BEFORE_FIRST_APPLY = "before-first-apply";

  private final Ownership ownership;
  private final VersionConverter converter;
  private final GroupVersionKind kind;
  private final String apiVersion;
  private final String subresource;
  private final ObjectValue zero;

  /// @param converter converts between the served versions of the kind, including the version of
  ///   `kind`
  /// @param kind the kind that the endpoint serves
  /// @param subresource the subresource; empty for the resource itself
  /// @param reset the fields that the endpoint resets
  /// @param zero an object of the kind without any values, with which new objects are compared
  public FieldManager(
      VersionConverter converter,
      GroupVersionKind kind,
      String subresource,
      ResetFields reset,
      ObjectValue zero) {
    this.ownership = new Ownership(converter, kind.apiVersion(), reset);
    this.converter = converter;
    this.kind = kind;
    this.apiVersion = kind.apiVersion();
    this.subresource = subresource;
    this.zero = zero;
  }

  /// Returns an object of the kind without any values. A new object is compared with it.
  public ObjectValue zero() {
    return zero;
  }

  /// Returns the updated object with its `managedFields` as they are after the update.
  ///
  /// @param live the object before the update; [#zero] for a new one
  /// @param updated the object after the update, in which the client may have set `managedFields`
  /// @param manager the field manager
  public ObjectValue update(ObjectValue live, ObjectValue updated, String manager, Instant now) {
    return tryUpdate(live, updated, UnaryOperator.identity(), manager, now)
        .orElseGet(() -> ManagedFields.withoutEntries(updated));
  }

  /// Like [#update], for an object that decoding has normalized. Inside an atomic list, upstream
  /// takes an empty list or another notation for a change of that list.
  ///
  /// @param asSent restores these differences in the object
  /// @return empty if the managers cannot be computed
  public Optional<ObjectValue> tryUpdate(
      ObjectValue live,
      ObjectValue updated,
      UnaryOperator<ObjectValue> asSent,
      String manager,
      Instant now) {
    List<Value> entries = ManagedFields.entries(live);
    if (subresource.isEmpty()) {
      List<Value> newEntries = ManagedFields.entries(updated);
      if (isReset(updated, newEntries)) {
        entries = List.of();
      } else if (!newEntries.isEmpty() && !newEntries.equals(entries) && isValid(newEntries)) {
        entries = newEntries;
      }
    }
    ObjectValue content = ManagedFields.withoutEntries(updated);
    // Existing objects are not tracked before the first apply.
    if (entries.isEmpty() && !uid(live).isEmpty()) {
      return Optional.of(content);
    }
    try {
      TypedObject before = toTyped(ManagedFields.withoutEntries(live));
      TypedObject after = toTyped(content);
      FieldChanges changes = ownership.changes(before, after.with(asSent.apply(content)));
      boolean areStored = entries.equals(ManagedFields.entries(live));
      // If nothing changed, the entries stay. But entries that a client or `scale` wrote may have
      // to be normalized first.
      if (changes.map(fields -> fields.minus(Ownership.UNOWNED)).isEmpty()
          && areStored
          && isNormalized(live, entries)
          && !hasOtherVersions(entries)) {
        return Optional.of(ManagedFields.withEntries(content, new ListValue(entries)));
      }
      ManagedFields managed = ManagedFields.decodeOrEmpty(entries);
      if (versionError(managed).isPresent()) {
        return Optional.empty();
      }
      if (!areStored) {
        managed.dropEncodedForms();
      }
      ownership.update(managed, new Write(before, after, changes), updater(manager), now);
      return Optional.of(ManagedFields.withEntries(content, managed.encode()));
    } catch (SchemaMismatchException _) {
      // The object does not match its schema. Validation will report that.
      return Optional.empty();
    } catch (ApiException _) {
      // A conversion webhook does not answer. The update needs it only to find which managers of
      // other versions own the changed fields, so the managers stay as they were. Upstream removes
      // all managers in this case, until 1.37.
      return Optional.of(
          ManagedFields.withEntries(content, new ListValue(ManagedFields.entries(live))));
    }
  }

  private ManagerId updater(String manager) {
    return ManagerId.forUpdate(nameOrUnknown(manager), apiVersion, subresource);
  }

  private Optional<String> versionError(ManagedFields managed) {
    for (ManagerEntry entry : managed.all()) {
      Optional<String> error = converter.managerVersionError(entry.apiVersion());
      if (error.isPresent()) {
        return error;
      }
    }
    return Optional.empty();
  }

  /// Returns whether each entry has a served version and a manager of its own.
  private boolean isNormalized(ObjectValue live, List<Value> entries) {
    Set<ManagerId> managers = new HashSet<>();
    for (Value value : entries) {
      if (!(value instanceof ObjectValue entry)
          || !converter.serves(live, entry.text("apiVersion").orElse(""))
          || !managers.add(ManagerId.of(entry))) {
        return false;
      }
    }
    return true;
  }

  /// A manager of another version can see changes of the fields that are reset, or an object that
  /// does not match its schema.
  private boolean hasOtherVersions(List<Value> entries) {
    for (Value entry : entries) {
      if (entry instanceof ObjectValue owner && !owner.hasTextAt(apiVersion, "apiVersion")) {
        return true;
      }
    }
    return false;
  }

  /// Returns the object with the fields of a configuration, as a mutating admission policy changes
  /// it. Leaves `managedFields` as they are.
  ///
  /// @throws UnmergeableException when the configuration cannot be merged
  public ObjectValue merge(ObjectValue live, ObjectValue configuration)
      throws UnmergeableException {
    return ApplyConfigurationMerge.merge(toTyped(live), configuration);
  }

  /// Returns the object after an apply, without defaults and not yet normalized. If nothing
  /// changes, returns `live` itself.
  ///
  /// @param live the object before the apply; [#zero] if it does not exist
  /// @param patch the applied configuration, as the client sent it
  /// @param manager the field manager
  /// @param force whether to take ownership of conflicting fields
  /// @throws ApiException if the configuration is of another kind or does not match the schema, and
  ///   on conflicts
  public ObjectValue apply(
      ObjectValue live, ObjectValue patch, String manager, boolean force, Instant now) {
    checkType(patch);
    List<Value> entries = ManagedFields.entries(live);
    ManagedFields managed;
    try {
      managed = ManagedFields.decode(entries);
    } catch (MalformedFieldsException malformed) {
      throw ApiErrors.withoutReason("failed to decode managed fields: " + malformed.getMessage());
    }
    TypedObject before = toTyped(ManagedFields.withoutEntries(live));
    if (managed.isEmpty()) {
      buildBeforeFirstApply(managed, before, now);
    }
    if (patch.at("metadata", "managedFields").filter(ListValue.class::isInstance).isPresent()) {
      throw ApiErrors.badRequest("metadata.managedFields must be nil");
    }
    Optional<String> errors = ShapeCheck.SENT.errors(before.with(patch));
    if (errors.isPresent()) {
      throw ApiErrors.withoutReason(
          "failed to create typed patch object (" + describe(patch) + "): " + errors.get());
    }
    ObjectValue object;
    try {
      object = applyValid(managed, before, patch, manager, force, now);
    } catch (SchemaMismatchException mismatch) {
      // If the object matches this version, it does not match that of another manager.
      String prefix = "failed to create typed live object (" + describe(live) + "): ";
      throw ApiErrors.withoutReason(explain(mismatch, before, prefix));
    }
    ListValue newEntries = managed.encode();
    return Values.identical(object, before.object()) && newEntries.items().equals(entries)
        ? live
        : ManagedFields.withEntries(object, newEntries);
  }

  /// Returns the object after the apply, and updates its managers.
  private ObjectValue applyValid(
      ManagedFields managed,
      TypedObject live,
      ObjectValue patch,
      String manager,
      boolean force,
      Instant now)
      throws SchemaMismatchException {
    Optional<String> versionError = versionError(managed);
    if (versionError.isPresent()) {
      throw new SchemaMismatchException(versionError.get());
    }
    ManagerId self = ManagerId.forApply(nameOrUnknown(manager), subresource);
    Ownership.Applied applied = ownership.apply(managed, live, patch, self, now);
    boolean isKubectl = LastAppliedAnnotation.isMaintainedBy(manager);
    if (!force && !applied.taken().isEmpty()) {
      FieldConflicts conflicts =
          isKubectl
              ? applied.taken().minus(LastAppliedAnnotation.unchangedFields(live, apiVersion))
              : applied.taken();
      if (!conflicts.isEmpty()) {
        throw new ApiException(conflicts.status());
      }
    }
    return isKubectl ? LastAppliedAnnotation.update(applied.object(), patch) : applied.object();
  }

  /// Makes one manager the owner of all fields that the object had before the first apply.
  private void buildBeforeFirstApply(ManagedFields managed, TypedObject live, Instant now) {
    try {
      TypedObject empty = toTyped(zero);
      Write creation = new Write(empty, live, ownership.changes(empty, live));
      ownership.update(managed, creation, updater(BEFORE_FIRST_APPLY), now);
    } catch (SchemaMismatchException mismatch) {
      throw ApiErrors.withoutReason(
          "failed to create manager for existing fields: failed to convert new object ("
              + describe(live.object())
              + ") to smd typed: "
              + explain(mismatch, live, ""));
    }
  }

  /// Returns the errors of a stored object, which have paths, after a prefix. If it has none,
  /// returns the mismatch that was found.
  private static String explain(SchemaMismatchException found, TypedObject live, String prefix) {
    return ShapeCheck.STORED
        .errors(live)
        .map(errors -> prefix + errors)
        .orElse(String.valueOf(found.getMessage()));
  }

  private void checkType(ObjectValue patch) {
    String version = patch.text("apiVersion").orElse("");
    // An invalid version leaves the kind empty too, as upstream parses it.
    GroupVersionKind patchKind =
        version.indexOf('/') == version.lastIndexOf('/')
            ? GroupVersionKind.of(version, patch.text("kind").orElse(""))
            : GroupVersionKind.of("", "");
    if (!patchKind.equals(kind)) {
      throw ApiErrors.badRequest("invalid object type: " + describe(patchKind));
    }
  }

  private static String describe(GroupVersionKind kind) {
    return kind.group() + "/" + kind.version() + ", Kind=" + kind.kind();
  }

  private static String describe(ObjectValue object) {
    return object.text("metadata", "namespace").orElse("")
        + "/"
        + object.text("metadata", "name").orElse("")
        + "; "
        + describe(
            GroupVersionKind.of(
                object.text("apiVersion").orElse(""), object.text("kind").orElse("")));
  }

  private TypedObject toTyped(ObjectValue object) {
    return converter
        .convert(object, apiVersion)
        .orElseThrow(() -> new IllegalStateException(apiVersion + " is not served"));
  }

  private static String nameOrUnknown(String manager) {
    return manager.isEmpty() ? "unknown" : manager;
  }

  /// Returns whether the client removes all managers. It does so by an empty list, or by one with a
  /// single empty entry.
  private static boolean isReset(ObjectValue updated, List<Value> entries) {
    if (entries.isEmpty()) {
      return updated
          .at("metadata", "managedFields")
          .filter(ListValue.class::isInstance)
          .isPresent();
    }
    return entries.size() == 1
        && entries.getFirst() instanceof ObjectValue entry
        && (entry.isEmpty()
            || entry.names().stream()
                .allMatch(name -> entry.get(name).filter(NullValue.NULL::equals).isPresent()));
  }

  private static boolean isValid(List<Value> entries) {
    try {
      return !ManagedFields.decode(entries).isEmpty();
    } catch (MalformedFieldsException _) {
      return false;
    }
  }

  private static String uid(ObjectValue object) {
    return object.text("metadata", "uid").orElse("");
  }
}
