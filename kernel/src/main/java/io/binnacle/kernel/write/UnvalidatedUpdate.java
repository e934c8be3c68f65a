package io.binnacle.kernel.write;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.codec.NestingDepth;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.apimachinery.schema.KnownGoodObject;
import io.binnacle.apimachinery.schema.NormalizedObject;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.value.ObjectValue;

/// An update that the server makes without [ObjectWriter], such as a binding. Passes on what is
/// known of the stored version, so that the next update need not process the whole object. Confined
/// to the request's thread.
public final class UnvalidatedUpdate {
  private final ServedResource resource;
  private KnownGoodObject known = KnownGoodObject.NONE;

  public UnvalidatedUpdate(ServedResource resource) {
    this.resource = resource;
  }

  /// Returns the action that stores a changed object, with its fields in their normal order.
  ///
  /// @param value the value of `current`
  /// @throws ApiException 413 if the change adds too many labels
  public UpdateAction put(ObjectVersion current, ObjectValue value, ObjectValue changed) {
    WriteSteps.requireLabelLimit(changed, value);
    known = KnownGoodObject.NONE;
    // Normalizing a deeply nested object would overflow the stack of the request's thread.
    if (resource.goType().isEmpty() || NestingDepth.mayBeDeep(current.stored().unsafeArray())) {
      return new UpdateAction.Put(changed);
    }
    if (current.isComplete(resource)) {
      known = KnownGoodObjects.of(resource, current, value);
    }
    try {
      NormalizedObject decoded = resource.decode(changed, known.complete());
      // Keeps the fields that a server with another schema has written.
      return new UpdateAction.Put(decoded.unknownFields().isEmpty() ? decoded.object() : changed);
    } catch (IllTypedException illTyped) {
      return new UpdateAction.Put(changed);
    }
  }

  /// Records the version that the store has returned.
  ///
  /// @param isChangeValid whether validation would accept the values that changed
  public void recordStored(ObjectVersion version, boolean isChangeValid) {
    KnownGoodObjects.recordStored(resource, version, known);
    if (known.isValid() && isChangeValid && version.isComplete(resource)) {
      version.markValid(resource);
    }
  }
}
