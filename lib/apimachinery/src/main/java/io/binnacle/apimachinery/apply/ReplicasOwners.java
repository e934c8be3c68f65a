package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The field managers that own the number of replicas, which an object and its `scale` subresource
/// both show.
///
/// - A Scale lists the owners and no other manager.
/// - A write to the Scale revokes the field from the owners that it drops, and grants it to those
///   that it adds. An Update manager is identified with its API version, which differs in a Scale,
///   so it counts as dropped and added.
/// - Such a write records no time, and removes the managers without fields and those of versions
///   that the kind does not have.
///
/// @param apiVersion the version of the object
/// @param paths the path of the number in each version of the kind; empty for a version without the
///   subresource
public record ReplicasOwners(String apiVersion, Map<String, List<String>> paths) {
  private static final ReplicasOwners SCALE = inSpec("autoscaling/v1");

  /// Returns the owners for a kind that has one version, with `spec.replicas`.
  public static ReplicasOwners inSpec(String apiVersion) {
    return new ReplicasOwners(apiVersion, Map.of(apiVersion, List.of("spec", "replicas")));
  }

  /// Returns the Scale of an object with its `managedFields`.
  public ObjectValue show(ObjectValue object, ObjectValue scale) {
    ManagedFields shown = new ManagedFields();
    managersOf(object).all().stream().filter(this::isOwner).map(SCALE::grant).forEach(shown::put);
    return ManagedFields.withEntries(scale, shown.encode());
  }

  /// Returns the object with the `managedFields` that result from a write to its Scale.
  public ObjectValue update(ObjectValue object, ObjectValue writtenScale) {
    ManagedFields stored = managersOf(object);
    ManagedFields managers = new ManagedFields();
    stored.all().stream()
        .filter(entry -> paths.containsKey(entry.apiVersion()))
        .forEach(managers::putOrRemove);
    List<ManagerEntry> before = managers.all().stream().filter(this::isOwner).toList();
    List<ManagerEntry> after = managersOf(writtenScale).all();
    difference(before, after).map(this::revoke).forEach(managers::putOrRemove);
    difference(after, before)
        .filter(entry -> owns(entry, SCALE.field(SCALE.apiVersion)))
        .map(entry -> grant(entry).at(stored.timeOf(entry.id())))
        .forEach(managers::put);
    return ManagedFields.withEntries(object, managers.encode());
  }

  private static ManagedFields managersOf(ObjectValue object) {
    return ManagedFields.decodeOrEmpty(ManagedFields.entries(object));
  }

  private static Stream<ManagerEntry> difference(
      List<ManagerEntry> all, List<ManagerEntry> except) {
    Set<ManagerId> excluded = except.stream().map(ManagerEntry::id).collect(Collectors.toSet());
    return all.stream().filter(entry -> !excluded.contains(entry.id()));
  }

  private boolean isOwner(ManagerEntry entry) {
    return owns(entry, field(entry.apiVersion()));
  }

  private static boolean owns(ManagerEntry entry, FieldSet field) {
    return !entry.fields().intersection(field).isEmpty();
  }

  private ManagerEntry grant(ManagerEntry entry) {
    return new ManagerEntry(entry.id(), apiVersion, field(apiVersion), entry.time());
  }

  private ManagerEntry revoke(ManagerEntry entry) {
    return entry.with(entry.fields().minus(field(entry.apiVersion())));
  }

  private FieldSet field(String version) {
    return FieldSet.ofNames(paths.getOrDefault(version, List.of()).toArray(String[]::new));
  }
}
