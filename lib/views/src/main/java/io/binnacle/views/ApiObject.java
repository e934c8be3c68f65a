package io.binnacle.views;

import io.binnacle.spi.controller.Finalizers;
import io.binnacle.spi.controller.Owners;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.meta.v1.ObjectMeta;
import io.binnacle.views.meta.v1.OwnerReference;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The view of an object of any kind, with shortcuts to its `metadata`.
///
/// @param <T> the class of the view itself
public abstract class ApiObject<T extends ApiObject<T>> extends View<T> {
  /// @param json null for an absent view
  protected ApiObject(@Nullable ObjectValue json) {
    super(json);
  }

  /// Creates an object that has only its type.
  protected ApiObject(String apiVersion, String kind) {
    super(ObjectValue.of("apiVersion", Value.of(apiVersion)).with("kind", Value.of(kind)));
  }

  /// Returns the field `apiVersion`, which objects from informers may lack.
  public final String apiVersion() {
    return get("apiVersion", FieldType.STRING);
  }

  /// Returns the field `kind`, which objects from informers may lack.
  public final String kind() {
    return get("kind", FieldType.STRING);
  }

  public final ObjectMeta metadata() {
    return get("metadata", ObjectMeta.TYPE);
  }

  public final T withMetadata(ObjectMeta value) {
    return set("metadata", ObjectMeta.TYPE, value);
  }

  public final T withMetadata(UnaryOperator<ObjectMeta> change) {
    return change("metadata", ObjectMeta.TYPE, change);
  }

  public final String name() {
    return metadata().name();
  }

  public final T withName(String name) {
    return withMetadata(metadata().withName(name));
  }

  /// Returns the namespace; empty for a cluster-scoped object.
  public final String namespace() {
    return metadata().namespace();
  }

  public final T withNamespace(String namespace) {
    return withMetadata(metadata().withNamespace(namespace));
  }

  public final ObjectKey key() {
    ObjectMeta metadata = metadata();
    return new ObjectKey(metadata.namespace(), metadata.name());
  }

  public final String uid() {
    return metadata().uid();
  }

  /// Whether the object has a `deletionTimestamp`.
  public final boolean isBeingDeleted() {
    return Finalizers.isBeingDeleted(json());
  }

  public final MapView<String> labels() {
    return metadata().labels();
  }

  public final Optional<String> label(String key) {
    return labels().find(key);
  }

  public final T withLabel(String key, String value) {
    return withMetadata(metadata().withLabels(labels().with(key, value)));
  }

  public final T withoutLabel(String key) {
    return withMetadata(metadata().withLabels(labels().without(key)));
  }

  public final MapView<String> annotations() {
    return metadata().annotations();
  }

  public final Optional<String> annotation(String key) {
    return annotations().find(key);
  }

  public final T withAnnotation(String key, String value) {
    return withMetadata(metadata().withAnnotations(annotations().with(key, value)));
  }

  public final T withoutAnnotation(String key) {
    return withMetadata(metadata().withAnnotations(annotations().without(key)));
  }

  public final boolean hasFinalizer(String finalizer) {
    return Finalizers.has(json(), finalizer);
  }

  /// Returns the object with a finalizer; an equal object if it has the finalizer already.
  public final T withFinalizer(String finalizer) {
    return wrap(Finalizers.with(json(), finalizer));
  }

  public final T withoutFinalizer(String finalizer) {
    return wrap(Finalizers.without(json(), finalizer));
  }

  /// Returns the reference to the owner that controls this object.
  public final Optional<OwnerReference> controllerRef() {
    return Owners.controllerOf(json()).map(OwnerReference::of);
  }

  /// Whether the [#controllerRef] has the UID of `owner`.
  public final boolean isControlledBy(ApiObject<?> owner) {
    return Owners.isControlledBy(json(), owner.json());
  }
}
