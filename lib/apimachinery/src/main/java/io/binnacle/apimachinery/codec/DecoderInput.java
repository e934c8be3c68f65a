package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.function.Supplier;

/// What the object of a write was decoded from.
///
/// @param body returns the request's body; no bytes for server-side apply
/// @param admissionResult the object after the last patch of a mutating webhook or policy
public record DecoderInput(Supplier<byte[]> body, Optional<ObjectValue> admissionResult) {
  public static final DecoderInput NONE = of(() -> new byte[0]);

  public static DecoderInput of(Supplier<byte[]> body) {
    return new DecoderInput(body, Optional.empty());
  }

  public DecoderInput withAdmissionResult(ObjectValue patched) {
    return new DecoderInput(body, Optional.of(patched));
  }
}
