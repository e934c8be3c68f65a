package io.binnacle.cli.undelete;

import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.undelete.ObjectRef;

/// A deleted object, as it was stored.
///
/// @param source where it comes from, and how old it is
record Copy(ObjectRef name, ObjectValue object, String source) {
  static Copy of(ObjectValue object, String source) {
    return new Copy(ObjectRef.of(object), object, source);
  }

  String uid() {
    return Metadata.uid(object);
  }

  Copy with(ObjectValue changed) {
    return new Copy(name, changed, source);
  }
}
