package io.binnacle.apimachinery.apply;

import io.binnacle.apimachinery.apply.PathElement.FieldName;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Translates `managedFields` between an object and its `scale` subresource, as
/// `managedfields.ScaleHandler` of apimachinery does: a manager that owns the number of replicas in
/// one of them owns it in the other too. Immutable and thread-safe.
public final class ScaleHandler {
  private static final String SCALE = "autoscaling/v1";
  private static final List<String> REPLICAS = List.of("spec", "replicas");
  private static final List<PathElement> REPLICAS_OF_SCALE = elements(REPLICAS);
  private static final FieldSet ONLY_REPLICAS = FieldSet.ofNames("spec", "replicas");

  private final String apiVersion;
  private final Map<String, List<PathElement>> replicas;

  private ScaleHandler(String apiVersion, Map<String, List<PathElement>> replicas) {
    this.apiVersion = apiVersion;
    this.replicas = Map.copyOf(replicas);
  }

  /// Returns the handler of a built-in workload, which has `spec.replicas` and one version.
  public static ScaleHandler ofWorkload(String apiVersion) {
    return of(apiVersion, Map.of(apiVersion, REPLICAS));
  }

  /// Returns the handler of a kind in one of its versions.
  ///
  /// @param replicas the path of the number of replicas in each version; empty if the version has
  ///   no `scale` subresource
  public static ScaleHandler of(String apiVersion, Map<String, List<String>> replicas) {
    Map<String, List<PathElement>> paths = new HashMap<>();
    replicas.forEach((version, path) -> paths.put(version, elements(path)));
    return new ScaleHandler(apiVersion, paths);
  }

  private static List<PathElement> elements(List<String> path) {
    return path.stream().<PathElement>map(FieldName::new).toList();
  }

  /// Returns the path of the number of replicas in the API version of a field set; empty if that
  /// version has none.
  private List<PathElement> replicasIn(VersionedSet owned) {
    return replicas.getOrDefault(owned.apiVersion(), List.of());
  }

  private static FieldSet setOf(List<PathElement> path) {
    return FieldSet.of(path.toArray(PathElement[]::new));
  }

  /// Returns `managedFields` of the Scale: the managers of the object that own the number of its
  /// replicas.
  ///
  /// @param entries `managedFields` of the object
  public ListValue toSubresource(List<Value> entries) {
    ManagedFields parent = ManagedFields.decodeOrEmpty(entries);
    ManagedFields scale = ManagedFields.empty();
    parent
        .fields()
        .forEach(
            (id, owned) -> {
              if (owned.fields().has(replicasIn(owned))) {
                scale.fields().put(id, VersionedSet.of(ONLY_REPLICAS, SCALE, owned.isApplied()));
                copyTime(parent, id, scale);
              }
            });
    return scale.encode();
  }

  /// Returns `managedFields` of the object after its Scale was written.
  ///
  /// @param entries `managedFields` of the object before the write
  /// @param scaleEntries `managedFields` of the Scale after the write
  public ListValue toParent(List<Value> entries, List<Value> scaleEntries) {
    ManagedFields parent = ManagedFields.decodeOrEmpty(entries);
    ManagedFields scale = ManagedFields.decodeOrEmpty(scaleEntries);
    ManagedFields result = ManagedFields.empty();
    parent
        .fields()
        .forEach(
            (id, owned) -> {
              if (!replicas.containsKey(owned.apiVersion())) {
                return;
              }
              VersionedSet kept = owned;
              List<PathElement> path = replicasIn(owned);
              if (owned.fields().has(path)) {
                // Update managers have another version in the Scale, so they lose the field here
                // and get it back below.
                boolean isStillOwner = scale.fields().remove(id) != null;
                kept = isStillOwner ? owned : owned.with(owned.fields().difference(setOf(path)));
              }
              if (!kept.fields().isEmpty()) {
                result.fields().put(id, kept);
                copyTime(parent, id, result);
              }
            });
    FieldSet onlyReplicas = setOf(replicas.getOrDefault(apiVersion, List.of()));
    scale
        .fields()
        .forEach(
            (id, owned) -> {
              if (owned.fields().has(REPLICAS_OF_SCALE)) {
                result
                    .fields()
                    .put(id, VersionedSet.of(onlyReplicas, apiVersion, owned.isApplied()));
                result.times().remove(id);
                copyTime(parent, id, result);
              }
            });
    return result.encode();
  }

  private static void copyTime(ManagedFields from, ManagerId id, ManagedFields to) {
    String time = from.times().get(id);
    if (time != null) {
      to.times().put(id, time);
    }
  }
}
