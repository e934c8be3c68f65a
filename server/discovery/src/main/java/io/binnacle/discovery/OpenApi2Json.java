package io.binnacle.discovery;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.value.ObjectValue;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/// The OpenAPI 2 document in JSON.
record OpenApi2Json() implements OpenApi2Encoding {
  private static final byte[] COMMA = ascii(",");
  private static final byte[] PATHS = ascii(",\"paths\":{");
  private static final byte[] DEFINITIONS = ascii("},\"definitions\":{");
  private static final byte[] END = ascii("}}");

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public String mediaType() {
    return "application/json";
  }

  @Override
  public Part encodePart(ObjectValue paths, ObjectValue definitions) {
    return new Part(members(paths), members(definitions));
  }

  /// Encodes the members of an object without the braces around them.
  private static byte[] members(ObjectValue object) {
    byte[] json = JsonWriter.write(object);
    return Arrays.copyOfRange(json, 1, json.length - 1);
  }

  /// Returns the definitions of an encoded part.
  static ObjectValue definitions(Part part) {
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    json.write('{');
    json.writeBytes(part.definitions());
    json.write('}');
    return JsonReader.readStored(json.toByteArray());
  }

  @Override
  public List<byte[]> document(ObjectValue otherMembers, List<Part> parts) {
    List<byte[]> chunks = new ArrayList<>();
    byte[] json = JsonWriter.write(otherMembers);
    chunks.add(Arrays.copyOf(json, json.length - 1));
    chunks.add(PATHS);
    addAll(parts, Part::paths, chunks);
    chunks.add(DEFINITIONS);
    addAll(parts, Part::definitions, chunks);
    chunks.add(END);
    return chunks;
  }

  private static void addAll(
      List<Part> parts, Function<Part, byte[]> members, List<byte[]> chunks) {
    boolean isFirst = true;
    for (Part part : parts) {
      byte[] json = members.apply(part);
      if (json.length > 0) {
        if (!isFirst) {
          chunks.add(COMMA);
        }
        chunks.add(json);
        isFirst = false;
      }
    }
  }
}
