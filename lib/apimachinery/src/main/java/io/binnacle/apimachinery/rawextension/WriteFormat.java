package io.binnacle.apimachinery.rawextension;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.RawJson;
import io.binnacle.spi.value.ObjectValue;
import java.util.Locale;
import java.util.function.Supplier;

/// The ways in which a write reaches upstream's Go struct, by their effect on embedded JSON.
public enum WriteFormat {
  /// The texts are those of the body.
  JSON,
  /// The texts are those of the body, and clients send back the bytes that they have read.
  PROTOBUF,
  /// The object is patched as JSON, which removes whitespace.
  PATCHED_JSON,
  /// The object passes through Go maps, which sorts keys and formats numbers.
  UNSTRUCTURED,
  /// The top-level fields that a patch names are [#UNSTRUCTURED], and the others [#UNCHANGED].
  PARTLY_UNSTRUCTURED,
  /// The stored texts stay.
  UNCHANGED;

  /// @param isInternal whether the client is in this process. Upstream's controllers use protobuf
  /// @param isIdleApply whether the write is an apply that changes at most field managers
  /// @param patchesPartly whether a strategic merge patch is [#PARTLY_UNSTRUCTURED]
  public static WriteFormat of(
      String contentType, boolean isInternal, boolean isIdleApply, boolean patchesPartly) {
    return switch (contentType.split(";", -1)[0].strip().toLowerCase(Locale.ROOT)) {
      case "application/apply-patch+yaml" -> isIdleApply ? UNCHANGED : UNSTRUCTURED;
      case "application/yaml" -> UNSTRUCTURED;
      case "application/strategic-merge-patch+json" ->
          patchesPartly ? PARTLY_UNSTRUCTURED : UNSTRUCTURED;
      case "application/json-patch+json", "application/merge-patch+json" -> PATCHED_JSON;
      case "application/vnd.kubernetes.protobuf" -> PROTOBUF;
      default -> isInternal ? UNCHANGED : JSON;
    };
  }

  /// Returns the format in which one field is written.
  WriteFormat forField(EmbeddedField field, Supplier<byte[]> body) throws MalformedException {
    if (this != PARTLY_UNSTRUCTURED) {
      return this;
    }
    // A directive applies to the whole object.
    return JsonReader.read(body.get()) instanceof ObjectValue patch
            && patch.names().stream()
                .noneMatch(name -> name.startsWith("$") || field.isWithin(name))
        ? UNCHANGED
        : UNSTRUCTURED;
  }

  Spellings spellings(EmbeddedField field, Supplier<byte[]> body, Spellings stored)
      throws MalformedException {
    return switch (this) {
      case JSON -> Spellings.of(RawJson.inJson(body.get(), field.steps()));
      case PROTOBUF -> Spellings.of(RawJson.inProtobuf(body.get(), field.steps())).echoing(stored);
      case PATCHED_JSON -> stored.compacted();
      case UNSTRUCTURED, PARTLY_UNSTRUCTURED -> Spellings.NONE;
      case UNCHANGED -> stored;
    };
  }
}
