package io.binnacle.apimachinery.rawextension;

import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.codec.RawJson;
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
  /// The stored texts stay.
  UNCHANGED;

  /// @param isInternal whether the client is in this process. Upstream's controllers use protobuf
  /// @param isIdleApply whether the write is an apply that changes at most field managers
  public static WriteFormat of(String contentType, boolean isInternal, boolean isIdleApply) {
    return switch (contentType.split(";", -1)[0].strip().toLowerCase(Locale.ROOT)) {
      case "application/apply-patch+yaml" -> isIdleApply ? UNCHANGED : UNSTRUCTURED;
      case "application/yaml", "application/strategic-merge-patch+json" -> UNSTRUCTURED;
      case "application/json-patch+json", "application/merge-patch+json" -> PATCHED_JSON;
      case "application/vnd.kubernetes.protobuf" -> PROTOBUF;
      default -> isInternal ? UNCHANGED : JSON;
    };
  }

  Spellings spellings(EmbeddedField field, Supplier<byte[]> body, Spellings stored)
      throws MalformedException {
    return switch (this) {
      case JSON -> Spellings.of(RawJson.inJson(body.get(), field.steps()));
      case PROTOBUF -> Spellings.of(RawJson.inProtobuf(body.get(), field.steps())).echoing(stored);
      case PATCHED_JSON -> stored.compacted();
      case UNSTRUCTURED -> Spellings.NONE;
      case UNCHANGED -> stored;
    };
  }
}
