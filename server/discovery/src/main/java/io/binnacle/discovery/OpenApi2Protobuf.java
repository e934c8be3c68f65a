package io.binnacle.discovery;

import io.binnacle.apimachinery.codec.ProtobufWriter;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The OpenAPI 2 document in protobuf, which Go clients ask for.
record OpenApi2Protobuf() implements OpenApi2Encoding {
  // Field numbers of the message `Document`.
  private static final int PATHS = 8;
  private static final int DEFINITIONS = 9;

  @Override
  public String mediaType() {
    return "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";
  }

  @Override
  public Part encodePart(ObjectValue paths, ObjectValue definitions) {
    return new Part(OpenApiProtobuf.paths(paths), OpenApiProtobuf.definitions(definitions));
  }

  @Override
  public List<byte[]> document(ObjectValue otherMembers, List<Part> parts) {
    List<byte[]> chunks = new ArrayList<>();
    chunks.add(OpenApiProtobuf.otherMembers(otherMembers));
    addMessage(PATHS, parts, Part::paths, chunks);
    addMessage(DEFINITIONS, parts, Part::definitions, chunks);
    return chunks;
  }

  private static void addMessage(
      int fieldNumber, List<Part> parts, Function<Part, byte[]> fields, List<byte[]> chunks) {
    List<byte[]> encodedParts = parts.stream().map(fields).toList();
    int length = encodedParts.stream().mapToInt(part -> part.length).sum();
    chunks.add(ProtobufWriter.fieldHead(fieldNumber, length));
    chunks.addAll(encodedParts);
  }
}
