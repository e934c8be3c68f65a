package io.binnacle.kernel.admission;

import io.binnacle.apimachinery.schema.OmittedEmptyFields;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/// Connects a write with the patches of mutating webhooks and policies, each of which is decoded
/// like the object of a request.
///
/// @param now the time of the write, for defaults
/// @param onDecoded gets each patched object and its empty fields, which decoding drops
/// @param hasPreciseTime whether upstream's object has a time with nanoseconds, which the first
///   patch drops by passing the object through JSON
public record AdmissionPatchContext(
    Instant now,
    BiConsumer<ObjectValue, OmittedEmptyFields> onDecoded,
    BooleanSupplier hasPreciseTime) {
  /// For requests that write no object.
  public static final AdmissionPatchContext NONE =
      new AdmissionPatchContext(Instant.EPOCH, (_, _) -> {}, () -> false);
}
