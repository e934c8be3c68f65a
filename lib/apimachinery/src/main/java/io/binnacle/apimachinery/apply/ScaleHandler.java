package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Translates `managedFields` between an object and its `scale` subresource: a manager that owns
/// the number of replicas in one of them owns it in the other too. Immutable and thread-safe.
public final class ScaleHandler {
  private static final String SCALE = "autoscaling/v1";
  private static final FieldSet REPLICAS_OF_SCALE = FieldSet.ofNames("spec", "replicas");

  private final String apiVersion;
  private final Map<String, FieldSet> replicasByVersion = new HashMap<>();

  private ScaleHandler(String apiVersion, Map<String, List<String>> replicas) {
    this.apiVersion = apiVersion;
    replicas.forEach(
        (version, path) ->
            replicasByVersion.put(version, FieldSet.ofNames(path.toArray(String[]::new))));
  }

  /// Returns the handler of a built-in workload, which has `spec.replicas` and one version.
  public static ScaleHandler ofWorkload(String apiVersion) {
    return of(apiVersion, Map.of(apiVersion, List.of("spec", "replicas")));
  }

  /// Returns the handler of a kind in one of its versions.
  ///
  /// @param replicas the path of the number of replicas in each version; empty if the version has
  ///   no `scale` subresource
  public static ScaleHandler of(String apiVersion, Map<String, List<String>> replicas) {
    return new ScaleHandler(apiVersion, replicas);
  }

  private FieldSet replicasIn(String version) {
    return replicasByVersion.getOrDefault(version, FieldSet.EMPTY);
  }

  private static boolean owns(ManagerEntry entry, FieldSet field) {
    return !field.intersection(entry.fields()).isEmpty();
  }

  /// Returns `managedFields` of the Scale: the managers of the object that own the number of its
  /// replicas.
  ///
  /// @param entries `managedFields` of the object
  public ListValue toSubresource(List<Value> entries) {
    ManagedFields scale = new ManagedFields();
    for (ManagerEntry entry : ManagedFields.decodeOrEmpty(entries).all()) {
      if (owns(entry, replicasIn(entry.apiVersion()))) {
        scale.put(new ManagerEntry(entry.id(), SCALE, REPLICAS_OF_SCALE, entry.time()));
      }
    }
    return scale.encode();
  }

  /// Returns `managedFields` of the object after its Scale was written.
  ///
  /// @param entries `managedFields` of the object before the write
  /// @param scaleEntries `managedFields` of the Scale after the write
  public ListValue toParent(List<Value> entries, List<Value> scaleEntries) {
    ManagedFields parent = ManagedFields.decodeOrEmpty(entries);
    ManagedFields scale = ManagedFields.decodeOrEmpty(scaleEntries);
    ManagedFields result = new ManagedFields();
    for (ManagerEntry entry : parent.all()) {
      if (replicasByVersion.containsKey(entry.apiVersion())) {
        FieldSet replicas = replicasIn(entry.apiVersion());
        // Update managers have another version in the Scale, so they lose the field here and get it
        // back below.
        boolean loses = owns(entry, replicas) && scale.remove(entry.id()) == null;
        result.putOrRemove(loses ? entry.with(entry.fields().minus(replicas)) : entry);
      }
    }
    for (ManagerEntry entry : scale.all()) {
      if (owns(entry, REPLICAS_OF_SCALE)) {
        ManagerId id = entry.id();
        result.put(new ManagerEntry(id, apiVersion, replicasIn(apiVersion), parent.timeOf(id)));
      }
    }
    return result.encode();
  }
}
