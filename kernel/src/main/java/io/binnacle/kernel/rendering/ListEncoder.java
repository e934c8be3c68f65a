package io.binnacle.kernel.rendering;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.function.Function;

/// Writes a document with one long list as JSON or YAML, item by item. The bytes are those that
/// writing the whole document at once would give.
///
/// @param head the document without its list
/// @param member the name of the list, which is the last member
record ListEncoder(ObjectValue head, String member) {
  static final byte[] COMMA = {','};
  static final byte[] NOTHING = {};

  private static final String ITEM_INDENT = "\n    ";

  /// @param items separated by commas
  ContentBody compactJson(ContentBody items) {
    String empty = JsonWriter.text(withoutItems());
    return enclose(empty.substring(0, empty.lastIndexOf(']')), items, "]}\n");
  }

  /// @param objects at least one
  ContentBody indentedJson(List<ObjectVersion> objects, Function<ObjectVersion, Value> item) {
    String empty = withoutItems().toPrettyJson();
    Function<ObjectVersion, List<byte[]>> encoder =
        object -> {
          String json = new String(JsonWriter.pretty(item.apply(object)), UTF_8);
          return List.of((ITEM_INDENT + json.replace("\n", ITEM_INDENT)).getBytes(UTF_8));
        };
    return enclose(
        empty.substring(0, empty.lastIndexOf(']')),
        new EncodedItems(objects, encoder, COMMA),
        "\n  ]\n}");
  }

  /// @param objects at least one
  ContentBody yaml(List<ObjectVersion> objects, Function<ObjectVersion, Value> item) {
    // YAML sorts the members. Only those of the document itself begin in the first column.
    String empty = YamlWriter.text(withoutItems());
    String line = "\n" + member + ": []\n";
    int position = empty.indexOf(line);
    return enclose(
        empty.substring(0, position) + "\n" + member + ":\n",
        new EncodedItems(objects, object -> List.of(yamlItem(item.apply(object))), NOTHING),
        empty.substring(position + line.length()));
  }

  private static byte[] yamlItem(Value item) {
    String yaml = YamlWriter.text(ListValue.of(item));
    boolean isJson = yaml.startsWith("[");
    return (isJson ? "- " + JsonWriter.text(item) + "\n" : yaml).getBytes(UTF_8);
  }

  ObjectValue withoutItems() {
    return head.without(member).with(member, ListValue.empty());
  }

  private static ContentBody enclose(String start, ContentBody items, String end) {
    return new EnclosedBody(start.getBytes(UTF_8), items, end.getBytes(UTF_8));
  }
}
