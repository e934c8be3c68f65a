package io.binnacle.kernel.write;

import io.binnacle.apimachinery.codec.DecoderInput;
import io.binnacle.apimachinery.schema.OmittedEmptyFields;
import io.binnacle.spi.value.ObjectValue;

/// The object that a request writes: from its body, or the result of its patch. Immutable.
///
/// @param object the object normalized to its schema, before defaults are set
/// @param original the object before it was normalized; empty when the request has another type
///   than the stored object, such as Scale
/// @param decoded the original as decoding returned it; empty if there is no original
/// @param emptyFields the empty lists and maps of the original, which the object no longer has
/// @param hasNewManagedFields whether the object already has its new `managedFields`, as after
///   server-side apply
public record SubmittedObject(
    ObjectValue object,
    ObjectValue original,
    ObjectValue decoded,
    OmittedEmptyFields emptyFields,
    boolean hasNewManagedFields,
    DecoderInput input) {

  static SubmittedObject of(
      ObjectValue object,
      ObjectValue original,
      ObjectValue decoded,
      OmittedEmptyFields emptyFields) {
    return new SubmittedObject(
        object,
        original,
        decoded,
        emptyFields,
        /* hasNewManagedFields= */ false,
        DecoderInput.NONE);
  }

  /// Returns a submitted object without an original.
  public static SubmittedObject of(ObjectValue object) {
    return of(object, ObjectValue.empty(), ObjectValue.empty(), OmittedEmptyFields.none());
  }

  SubmittedObject withObject(ObjectValue changed) {
    return new SubmittedObject(changed, original, decoded, emptyFields, hasNewManagedFields, input);
  }

  SubmittedObject withNewManagedFields() {
    return new SubmittedObject(
        object, original, decoded, emptyFields, /* hasNewManagedFields= */ true, input);
  }

  SubmittedObject withInput(DecoderInput other, OmittedEmptyFields itsEmptyFields) {
    return new SubmittedObject(
        object, original, decoded, itsEmptyFields, hasNewManagedFields, other);
  }
}
