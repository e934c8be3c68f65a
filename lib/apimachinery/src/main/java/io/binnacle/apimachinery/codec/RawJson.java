package io.binnacle.apimachinery.codec;

import java.util.HexFormat;
import java.util.Optional;

/// JSON as the text that a client wrote, which Go keeps in a `RawExtension`. Pure.
public final class RawJson {
  /// What `json.Marshal` escapes so that its result is safe in HTML.
  private static final String ESCAPED = "<>&\u2028\u2029";

  private RawJson() {}

  /// Returns the text of a top-level member's last value; empty if there is none.
  public static Optional<String> ofMember(byte[] object, String name) throws MalformedException {
    JsonTokenizer tokens = new JsonTokenizer(object);
    Optional<String> found = Optional.empty();
    for (boolean more = tokens.tryRead('{') && !tokens.tryRead('}');
        more;
        more = tokens.hasMore('}')) {
      boolean isWanted = tokens.readName().equals(name);
      int start = tokens.position();
      tokens.skipValue();
      if (isWanted) {
        found = Optional.of(GoStrings.decodeUtf8(object, start, tokens.position()).strip());
      }
    }
    return found;
  }

  /// Returns the text of a top-level `RawExtension` in Kubernetes' protobuf encoding.
  public static String ofProtobufField(byte[] body, int number) throws MalformedException {
    byte[] object = field(body, ProtobufReader.MAGIC.length, 2);
    byte[] json = field(field(object, 0, number), 0, 1);
    return GoStrings.decodeUtf8(json, 0, json.length);
  }

  private static byte[] field(byte[] message, int start, int number) throws MalformedException {
    byte[] content = new byte[0];
    ProtobufFieldReader wire = new ProtobufFieldReader(message, start, message.length);
    while (wire.next()) {
      if (wire.number() == number) {
        content = wire.readBytes();
      } else {
        wire.skip();
      }
    }
    return content;
  }

  /// Returns well-formed JSON as Go embeds it in a document: without whitespace, but with its order
  /// and its escapes.
  public static String compact(String json) {
    StringBuilder compact = new StringBuilder(json.length());
    boolean isInString = false;
    boolean isEscaped = false;
    for (int i = 0; i < json.length(); i++) {
      char next = json.charAt(i);
      if (ESCAPED.indexOf(next) >= 0) {
        compact.append("\\u").append(HexFormat.of().toHexDigits(next));
      } else if (isInString || next > ' ') {
        compact.append(next);
      }
      isInString ^= next == '"' && !isEscaped;
      isEscaped = next == '\\' && !isEscaped;
    }
    return compact.toString();
  }
}
