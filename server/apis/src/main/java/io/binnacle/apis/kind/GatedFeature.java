package io.binnacle.apis.kind;

import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// A part of objects that writes drop while its feature gate is disabled. Most are [GatedFields].
public interface GatedFeature {
  /// Returns the name of the feature gate.
  String gate();

  /// Returns the same feature with only the fields that a kind has in one Kubernetes version.
  default GatedFeature within(StructSchema kind) {
    return this;
  }

  /// Returns the object without the feature, unless the stored object uses it.
  ///
  /// @param old the stored object; empty on creation
  ObjectValue drop(ObjectValue object, Optional<ObjectValue> old);

  /// Returns the same feature, which writes drop even if the stored object uses it.
  default GatedFeature droppedEvenIfStored() {
    record AlwaysDropped(GatedFeature feature) implements GatedFeature {
      @Override
      public String gate() {
        return feature.gate();
      }

      @Override
      public ObjectValue drop(ObjectValue object, Optional<ObjectValue> old) {
        return feature.drop(object, Optional.empty());
      }
    }
    return new AlwaysDropped(this);
  }
}
