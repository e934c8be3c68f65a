package io.binnacle.discovery;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// An encoding of the OpenAPI 2 document. The built-in resources and each custom resource are
/// encoded separately, so that a changed CustomResourceDefinition costs no more than its own part.
/// Implementations are immutable.
sealed interface OpenApi2Encoding permits OpenApi2Json, OpenApi2Protobuf {

  /// The media type of responses.
  String mediaType();

  /// Encoded members of `paths` and of `definitions`.
  final class Part {
    private final byte[] paths;
    private final byte[] definitions;

    Part(byte[] paths, byte[] definitions) {
      this.paths = paths;
      this.definitions = definitions;
    }

    byte[] paths() {
      return paths;
    }

    byte[] definitions() {
      return definitions;
    }
  }

  /// Encodes a part of the document.
  Part encodePart(ObjectValue paths, ObjectValue definitions);

  /// Puts the parts together. Returns the document in pieces, to be sent one after the other.
  ///
  /// @param otherMembers the members of the document other than `paths` and `definitions`
  List<byte[]> document(ObjectValue otherMembers, List<Part> parts);
}
