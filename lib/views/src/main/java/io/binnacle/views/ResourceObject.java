package io.binnacle.views;

import io.binnacle.spi.controller.Owners;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.meta.v1.OwnerReference;
import org.jspecify.annotations.Nullable;

/// The view of an object of a known resource. A view of a custom resource looks like this:
///
/// ```java
/// final class Widget extends ResourceObject<Widget> {
///   static final ResourceType<Widget> TYPE =
///       FieldType.resource(new Widget(null), "example.com/v1", "Widget", "widgets");
///
///   private Widget(@Nullable ObjectValue json) { super(json); }
///   protected Widget wrap(@Nullable ObjectValue json) { return new Widget(json); }
///   public ResourceType<Widget> resourceType() { return TYPE; }
///
///   int size() { return get("size", FieldType.INT32); }
///   Widget withSize(int size) { return set("size", FieldType.INT32, size); }
/// }
/// ```
///
/// @param <T> the class of the view itself
public abstract class ResourceObject<T extends ResourceObject<T>> extends ApiObject<T> {
  /// @param json null for an absent view
  protected ResourceObject(@Nullable ObjectValue json) {
    super(json);
  }

  /// Creates an object that has only its type.
  protected ResourceObject(String apiVersion, String kind) {
    super(apiVersion, kind);
  }

  public abstract ResourceType<T> resourceType();

  /// Returns the object with its `apiVersion` and `kind`, which objects from informers may lack.
  public final T withTypeMeta() {
    GroupVersionKind kind = resourceType().kind();
    return set("apiVersion", FieldType.STRING, kind.apiVersion())
        .set("kind", FieldType.STRING, kind.kind());
  }

  /// Returns the reference by which this object controls another. It blocks the deletion of this
  /// object in the foreground.
  public final OwnerReference asControllerRef() {
    return OwnerReference.of(Owners.controllerReference(resourceType().kind(), json()));
  }
}
