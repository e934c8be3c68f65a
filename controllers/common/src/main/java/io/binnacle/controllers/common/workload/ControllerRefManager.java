package io.binnacle.controllers.common.workload;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.common.SelectorIndex;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.AnyObject;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.meta.v1.OwnerReference;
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
///
/// @param <O> the owners
/// @param <T> the objects
public final class ControllerRefManager<O extends ResourceObject<O>, T extends ResourceObject<T>> {
  /// Not an `Indexer`, because one constant serves all resources.
  private static final Function<ObjectValue, List<String>> CONTROLLER =
      ControllerRefManager::indexValues;

  private final TypedInformer<O> owners;
  private final ResourceType<T> type;
  private final Informer.Index byController;
  private final Optional<String> finalizer;

  public ControllerRefManager(TypedInformer<O> owners, TypedInformer<T> objects) {
    this(owners, objects, Optional.empty());
  }

  /// @param finalizer is added to the objects that are adopted, and removed from those released
  public ControllerRefManager(
      TypedInformer<O> owners, TypedInformer<T> objects, Optional<String> finalizer) {
    this.owners = owners;
    this.type = objects.type();
    this.byController = objects.untyped().index(CONTROLLER);
    this.finalizer = finalizer;
  }

  private static List<String> indexValues(ObjectValue json) {
    AnyObject object = AnyObject.of(json);
    String controller = object.controllerRef().map(OwnerReference::uid).orElse("");
    return List.of(indexValue(object.namespace(), controller));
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
  /// @param selectorOf see [SelectorIndex]
  public Trigger trigger(Function<O, LabelSelector> selectorOf) {
    SelectorIndex<O> adopters = new SelectorIndex<>(owners, selectorOf);
    return Triggers.onChange(
        type,
        (before, after) -> {
          Set<ObjectKey> keys = new LinkedHashSet<>();
          before.flatMap(this::ownerOf).ifPresent(keys::add);
          after.flatMap(this::ownerOf).ifPresent(keys::add);
          if (after.isPresent() && isNewOrphan(before, after.get())) {
            adopters.selecting(after.get()).forEach(owner -> keys.add(owner.key()));
          }
          return keys;
        });
  }

  /// Ignores the `apiVersion`: objects of old clusters still refer to `extensions/v1beta1`.
  private Optional<ObjectKey> ownerOf(T object) {
    return object
        .controllerRef()
        .filter(owner -> owner.kind().equals(owners.type().kind().kind()))
        .map(owner -> new ObjectKey(object.namespace(), owner.name()));
  }

  /// Whether the object is an orphan that was not one before or had other labels, so that other
  /// owners may adopt it. This spares a search for owners at each change of its status.
  private boolean isNewOrphan(Optional<T> before, T object) {
    return object.controllerRef().isEmpty()
        && before
            .filter(previous -> previous.controllerRef().isEmpty())
            .filter(previous -> previous.labels().equals(object.labels()))
            .isEmpty();
  }

  /// Returns the objects that `owner` controls, without adopting or releasing any.
  public List<T> controlledBy(O owner) {
    return type.views(byController.get(indexValue(owner.namespace(), owner.uid())));
  }

  /// Returns the objects of a namespace that have no controller.
  public List<T> orphans(String namespace) {
    return type.views(byController.get(indexValue(namespace, "")));
  }

  /// Adopts and releases objects, and returns those that `owner` controls then.
  public List<T> claim(O owner, LabelSelector selector, TypedClient client) throws SpiException {
    return claim(owner, object -> selector.selects(object.json()), client);
  }

  /// Does the same for owners that select objects not only by labels.
  public List<T> claim(O owner, Predicate<T> selector, TypedClient client) throws SpiException {
    List<T> claimed = new ArrayList<>();
    boolean mayChange = !owner.isBeingDeleted();
    for (T object : controlledBy(owner)) {
      if (selector.test(object)) {
        claimed.add(object);
      } else if (mayChange) {
        release(owner, object, client);
      }
    }
    List<T> adoptable =
        orphans(owner.namespace()).stream()
            .filter(object -> selector.test(object) && !object.isBeingDeleted())
            .toList();
    if (mayChange && !adoptable.isEmpty()) {
      checkExists(owner, client);
      for (T orphan : adoptable) {
        adopt(owner, orphan, client).ifPresent(claimed::add);
      }
    }
    return claimed;
  }

  /// Checks that the owner still exists in the store: its deletion may not have reached the
  /// informer. Objects that have just been orphaned must be neither adopted nor replaced.
  private void checkExists(O owner, TypedClient client) throws SpiException {
    boolean exists =
        client
            .fetch(owners.type(), owner.key())
            .filter(current -> current.uid().equals(owner.uid()))
            .filter(current -> !current.isBeingDeleted())
            .isPresent();
    if (!exists) {
      throw new SpiException(
          ErrorKind.CONFLICT,
          "OWNER_DELETED",
          owners.type().kind().kind() + " " + owner.key() + " has just been deleted");
    }
  }

  /// @return empty if the object no longer exists
  private Optional<T> adopt(O owner, T orphan, TypedClient client) throws SpiException {
    ObjectValue reference = owner.asControllerRef().json();
    return patchOwners(orphan, reference, "finalizers", client);
  }

  private void release(O owner, T object, TypedClient client) throws SpiException {
    ObjectValue removal =
        ObjectValue.builder().put("$patch", "delete").put("uid", owner.uid()).build();
    patchOwners(object, removal, "$deleteFromPrimitiveList/finalizers", client);
  }

  private Optional<T> patchOwners(
      T object, ObjectValue reference, String finalizerField, TypedClient client)
      throws SpiException {
    ObjectValue.Builder metadata =
        ObjectValue.builder()
            .put("ownerReferences", ListValue.of(reference))
            .put("uid", object.uid());
    finalizer.ifPresent(name -> metadata.put(finalizerField, ListValue.of(Value.of(name))));
    Value change = ObjectValue.of("metadata", metadata.build());
    try {
      return Optional.of(client.patch(object, "", Patch.strategicMerge(change)));
    } catch (ApiFailure e) {
      // 404: the object no longer exists. 422: another object has its name now, or it no longer has
      // this owner.
      if (e.status().code() == 404 || e.status().code() == 422) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
