package io.binnacle.authz.node;

import io.binnacle.authz.node.RelatedObject.Kind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Keeps [NodeRelations] up to date with the objects of one resource.
///
/// @param known the reported objects that have not been removed
/// @param reported the objects that were reported since the watch restarted
record RelationObserver(
    GroupVersionResource resource,
    Changes changes,
    Consumer<ObjectKey> removal,
    Set<ObjectKey> known,
    Set<ObjectKey> reported)
    implements ObjectReader.Observer {

  /// Updates the relations for a changed object.
  interface Changes {
    void apply(ObjectKey key, ObjectValue object);
  }

  private RelationObserver(
      GroupVersionResource resource, Changes changes, Consumer<ObjectKey> removal) {
    this(resource, changes, removal, new HashSet<>(), new HashSet<>());
  }

  static List<RelationObserver> forAllResources(NodeRelations relations) {
    return List.of(
        new RelationObserver(
            GroupVersionResource.core("pods"),
            (key, pod) ->
                relations.put(
                    relatedObject(Kind.POD, key),
                    pod.text("spec", "nodeName").orElse(""),
                    PodReferences.of(pod)),
            key -> relations.remove(relatedObject(Kind.POD, key))),
        new RelationObserver(
            GroupVersionResource.core("persistentvolumes"),
            (key, volume) -> relations.putVolume(key.name(), volume),
            key -> relations.removeVolume(key.name())),
        forObjectsOfNodes(relations, Kind.ATTACHMENT, "storage.k8s.io", "volumeattachments"),
        forObjectsOfNodes(relations, Kind.RESOURCE_SLICE, "resource.k8s.io", "resourceslices"),
        forObjectsOfNodes(
            relations,
            Kind.POD_CERTIFICATE_REQUEST,
            "certificates.k8s.io",
            "podcertificaterequests"));
  }

  /// Returns an observer of objects that belong to the node in their `spec.nodeName`.
  private static RelationObserver forObjectsOfNodes(
      NodeRelations relations, Kind kind, String group, String resource) {
    return new RelationObserver(
        new GroupVersionResource(group, "v1", resource),
        (key, object) ->
            relations.put(
                relatedObject(kind, key),
                object.text("spec", "nodeName").orElse(""),
                Set.of(relatedObject(kind, key))),
        key -> relations.remove(relatedObject(kind, key)));
  }

  private static RelatedObject relatedObject(Kind kind, ObjectKey key) {
    return new RelatedObject(kind, key.namespace(), key.name());
  }

  @Override
  public void changed(ObjectKey key, ObjectValue object) {
    known.add(key);
    reported.add(key);
    changes.apply(key, object);
  }

  @Override
  public void removed(ObjectKey key) {
    known.remove(key);
    reported.remove(key);
    removal.accept(key);
  }

  @Override
  public void restarted() {
    reported.clear();
  }

  @Override
  public void synced() {
    List.copyOf(known).stream().filter(key -> !reported.contains(key)).forEach(this::removed);
  }
}
