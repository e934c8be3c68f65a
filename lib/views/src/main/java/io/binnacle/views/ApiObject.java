package io.binnacle.views;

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
    // Controllers call this for every pod, so it does not parse the time.
    return metadata().json().text("deletionTimestamp").isPresent();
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
    return metadata().finalizers().contains(finalizer);
  }

  /// Returns the object with a finalizer; an equal object if it has the finalizer already.
  public final T withFinalizer(String finalizer) {
    ListView<String> finalizers = metadata().finalizers();
    return withMetadata(
        metadata()
            .withFinalizers(hasFinalizer(finalizer) ? finalizers : finalizers.plus(finalizer)));
  }

  public final T withoutFinalizer(String finalizer) {
    ListView<String> others = metadata().finalizers().filter(name -> !name.equals(finalizer));
    return withMetadata(metadata().withFinalizers(others));
  }

  /// Returns the reference to the owner that controls this object.
  public final Optional<OwnerReference> controllerRef() {
    return metadata().ownerReferences().find(owner -> owner.controller().orElse(false));
  }

  /// Whether the [#controllerRef] has the UID of `owner`.
  public final boolean isControlledBy(ApiObject<?> owner) {
    return controllerRef().filter(reference -> reference.uid().equals(owner.uid())).isPresent();
  }
}
