package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.schema.Field;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// JSON as the text that a client wrote, which Go keeps in a `RawExtension`. Pure.
public final class RawJson {
  /// What `json.Marshal` escapes so that its result is safe in HTML.
  private static final String ESCAPED = "<>&\u2028\u2029";

  // The protobuf fields with the content of `runtime.Unknown` and of `runtime.RawExtension`.
  private static final int ENVELOPE_RAW = 2;
  private static final int EXTENSION_RAW = 1;

  private RawJson() {}

  /// Returns the texts at a path of a well-formed JSON document. The path leads through all items
  /// of a list.
  public static List<String> inJson(byte[] document, List<Field> path) throws MalformedException {
    List<String> texts = new ArrayList<>();
    collect(document, new JsonTokenizer(document), path, texts);
    return texts;
  }

  /// Like [#inJson], for Kubernetes' protobuf encoding.
  public static List<String> inProtobuf(byte[] body, List<Field> path) throws MalformedException {
    List<Integer> numbers = new ArrayList<>(List.of(ENVELOPE_RAW));
    path.forEach(field -> numbers.addAll(field.protoPath()));
    numbers.add(EXTENSION_RAW);
    List<String> texts = new ArrayList<>();
    collect(
        new ProtobufFieldReader(body, ProtobufReader.MAGIC.length, body.length), numbers, texts);
    return texts;
  }

  private static void collect(
      byte[] json, JsonTokenizer tokens, List<Field> path, List<String> texts)
      throws MalformedException {
    if (path.isEmpty()) {
      int start = tokens.position();
      tokens.skipValue();
      texts.add(GoStrings.decodeUtf8(json, start, tokens.position()).strip());
    } else if (tokens.tryRead('[')) {
      for (boolean more = !tokens.tryRead(']'); more; more = tokens.hasMore(']')) {
        collectMembers(json, tokens, path, texts);
      }
    } else {
      collectMembers(json, tokens, path, texts);
    }
  }

  private static void collect(ProtobufFieldReader message, List<Integer> path, List<String> texts)
      throws MalformedException {
    while (message.next()) {
      if (message.number() != path.getFirst()) {
        message.skip();
      } else if (path.size() > 1) {
        collect(message.readMessage(), path.subList(1, path.size()), texts);
      } else {
        byte[] json = message.readBytes();
        texts.add(GoStrings.decodeUtf8(json, 0, json.length));
      }
    }
  }

  private static void collectMembers(
      byte[] json, JsonTokenizer tokens, List<Field> path, List<String> texts)
      throws MalformedException {
    if (!tokens.tryRead('{')) {
      tokens.skipValue();
      return;
    }
    for (boolean more = !tokens.tryRead('}'); more; more = tokens.hasMore('}')) {
      if (tokens.readName().equals(path.getFirst().name())) {
        collect(json, tokens, path.subList(1, path.size()), texts);
      } else {
        tokens.skipValue();
      }
    }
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
