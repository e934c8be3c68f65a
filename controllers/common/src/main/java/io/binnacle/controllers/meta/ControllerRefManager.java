package io.binnacle.controllers.meta;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Maintains the owner references by which workloads control their objects, e.g. ReplicaSets their
/// pods: adopts orphans that match the selector, and releases objects that no longer match it.
/// Thread-safe.
public final class ControllerRefManager {
  private static final Function<ObjectValue, List<String>> CONTROLLER =
      ControllerRefManager::indexValues;

  private final GroupVersionResource owners;
  private final GroupVersionKind ownerKind;
  private final GroupVersionResource resource;
  private final Informer.Index byController;
  private final Optional<String> finalizer;

  /// @param owners the resource of the controllers, e.g. `replicasets`
  /// @param ownerKind their kind
  /// @param resource the resource of the objects, e.g. `pods`
  /// @param objects their informer
  public ControllerRefManager(
      GroupVersionResource owners,
      GroupVersionKind ownerKind,
      GroupVersionResource resource,
      Informer objects) {
    this(owners, ownerKind, resource, objects.index(CONTROLLER), Optional.empty());
  }

  private ControllerRefManager(
      GroupVersionResource owners,
      GroupVersionKind ownerKind,
      GroupVersionResource resource,
      Informer.Index byController,
      Optional<String> finalizer) {
    this.owners = owners;
    this.ownerKind = ownerKind;
    this.resource = resource;
    this.byController = byController;
    this.finalizer = finalizer;
  }

  /// Returns a manager that also adds a finalizer to the objects that it adopts, and removes it
  /// from those that it releases.
  public ControllerRefManager withFinalizer(String name) {
    return new ControllerRefManager(owners, ownerKind, resource, byController, Optional.of(name));
  }

  private static List<String> indexValues(ObjectValue object) {
    String controller = OwnerReference.controllerOf(object).map(OwnerReference::uid).orElse("");
    return List.of(indexValue(ObjectMeta.namespace(object), controller));
  }

  /// Returns the index value of a controller's objects. It contains the namespace, since owner
  /// references across namespaces have no effect.
  ///
  /// @param controller the uid of the controller; empty for none
  private static String indexValue(String namespace, String controller) {
    return namespace + "/" + controller;
  }

  /// Returns the trigger that reconciles the owner of a changed object. An object without one
  /// triggers all owners that may adopt it.
  ///
  /// @param ownerObjects the informer of the owners
  /// @param selectorOf returns the selector of an owner
  public ChangeTrigger trigger(
      Informer ownerObjects, Function<ObjectValue, LabelSelector> selectorOf) {
    return new ChangeTrigger(
        resource,
        (before, after) -> {
          Set<ObjectKey> keys = new LinkedHashSet<>();
          before.flatMap(this::ownerOf).ifPresent(keys::add);
          after.flatMap(this::ownerOf).ifPresent(keys::add);
          if (after.isPresent() && isNewOrphan(before, after.get())) {
            ownerObjects.list(ObjectMeta.namespace(after.get())).stream()
                .filter(owner -> selectorOf.apply(owner).selects(after.get()))
                .forEach(owner -> keys.add(ObjectMeta.key(owner)));
          }
          return keys;
        });
  }

  /// Ignores the `apiVersion`: objects of old clusters still refer to `extensions/v1beta1`.
  private Optional<ObjectKey> ownerOf(ObjectValue object) {
    return OwnerReference.controllerOf(object)
        .filter(owner -> owner.kind().kind().equals(ownerKind.kind()))
        .map(owner -> new ObjectKey(ObjectMeta.namespace(object), owner.name()));
  }

  /// Whether the object is an orphan that was not one before or had other labels, so that other
  /// owners may adopt it. This spares a search for owners at each change of its status.
  private static boolean isNewOrphan(Optional<ObjectValue> before, ObjectValue object) {
    return OwnerReference.controllerOf(object).isEmpty()
        && before
            .filter(previous -> OwnerReference.controllerOf(previous).isEmpty())
            .filter(previous -> ObjectMeta.labels(previous).equals(ObjectMeta.labels(object)))
            .isEmpty();
  }

  /// Returns the objects that `owner` controls, without adopting or releasing any.
  public List<ObjectValue> controlledBy(ObjectValue owner) {
    return byController.get(indexValue(ObjectMeta.namespace(owner), ObjectMeta.uid(owner)));
  }

  /// Returns the objects of a namespace that have no controller.
  public List<ObjectValue> orphans(String namespace) {
    return byController.get(indexValue(namespace, ""));
  }

  /// Adopts and releases objects, and returns those that `owner` controls then.
  public List<ObjectValue> claim(ObjectValue owner, LabelSelector selector, ControllerClient client)
      throws SpiException {
    return claim(owner, selector::selects, client);
  }

  /// Does the same for owners that select objects not only by labels.
  public List<ObjectValue> claim(
      ObjectValue owner, Predicate<ObjectValue> selector, ControllerClient client)
      throws SpiException {
    List<ObjectValue> claimed = new ArrayList<>();
    boolean mayChange = !ObjectMeta.isBeingDeleted(owner);
    for (ObjectValue object : controlledBy(owner)) {
      if (selector.test(object)) {
        claimed.add(object);
      } else if (mayChange) {
        release(owner, object, client);
      }
    }
    List<ObjectValue> adoptable =
        orphans(ObjectMeta.namespace(owner)).stream()
            .filter(object -> selector.test(object) && !ObjectMeta.isBeingDeleted(object))
            .toList();
    if (mayChange && !adoptable.isEmpty()) {
      checkExists(owner, client);
      for (ObjectValue orphan : adoptable) {
        adopt(owner, orphan, client).ifPresent(claimed::add);
      }
    }
    return claimed;
  }

  /// Checks that the owner still exists in the store: its deletion may not have reached the
  /// informer. Objects that have just been orphaned must be neither adopted nor replaced.
  private void checkExists(ObjectValue owner, ControllerClient client) throws SpiException {
    boolean exists =
        client
            .fetch(owners, ObjectMeta.key(owner), "")
            .filter(current -> ObjectMeta.uid(current).equals(ObjectMeta.uid(owner)))
            .filter(current -> !ObjectMeta.isBeingDeleted(current))
            .isPresent();
    if (!exists) {
      throw new SpiException(
          ErrorKind.CONFLICT,
          "OWNER_DELETED",
          ownerKind.kind() + " " + ObjectMeta.key(owner) + " has just been deleted");
    }
  }

  /// @return empty if the object no longer exists
  private Optional<ObjectValue> adopt(
      ObjectValue owner, ObjectValue orphan, ControllerClient client) throws SpiException {
    ObjectValue reference = OwnerReference.controller(ownerKind, owner).toValue();
    return patchOwners(orphan, reference, "finalizers", client);
  }

  private void release(ObjectValue owner, ObjectValue object, ControllerClient client)
      throws SpiException {
    ObjectValue removal =
        ObjectValue.builder().put("$patch", "delete").put("uid", ObjectMeta.uid(owner)).build();
    var _ = patchOwners(object, removal, "$deleteFromPrimitiveList/finalizers", client);
  }

  private Optional<ObjectValue> patchOwners(
      ObjectValue object, ObjectValue reference, String finalizerField, ControllerClient client)
      throws SpiException {
    ObjectValue.Builder metadata =
        ObjectValue.builder()
            .put("ownerReferences", ListValue.of(reference))
            .put("uid", ObjectMeta.uid(object));
    finalizer.ifPresent(name -> metadata.put(finalizerField, ListValue.of(Value.of(name))));
    Value change = ObjectValue.of("metadata", metadata.build());
    try {
      return Optional.of(
          client.patch(resource, ObjectMeta.key(object), "", Patch.strategicMerge(change)));
    } catch (ControllerClient.ApiFailure e) {
      // 404: the object no longer exists. 422: another object has its name now, or it no longer has
      // this owner.
      if (e.status().code() == 404 || e.status().code() == 422) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
