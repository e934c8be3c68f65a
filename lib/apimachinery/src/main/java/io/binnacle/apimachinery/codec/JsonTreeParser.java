package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Builds the tree of one JSON document from its bytes, for [JsonReader]. Confined to one thread.
final class JsonTreeParser {
  /// Members at these levels use the [SubtreeCache]. The first level, such as `spec`, rarely recurs
  /// as a whole; the last has the parts of a status in `managedFields`.
  private static final int FIRST_SHARED_LEVEL = 2;

  private static final int LAST_SHARED_LEVEL = 6;

  private final byte[] json;
  private final JsonTokenizer tokens;
  private final boolean isStored;
  private int depth;

  /// The field names on the path of the current value, by depth.
  private String[] names = new String[16];

  /// The list indexes on the path of the current value, by depth; -1 where it leads through a
  /// field.
  private int[] indexes = new int[16];

  private final List<String> duplicates = new ArrayList<>();
  private final PathBudget paths = new PathBudget();

  private JsonTreeParser(byte[] json, boolean isStored) {
    this.json = json;
    this.tokens = new JsonTokenizer(json);
    this.isStored = isStored;
  }

  static ParsedDocument parseReceived(byte[] json) throws MalformedException {
    JsonTreeParser parser = new JsonTreeParser(json, /* isStored= */ false);
    return new ParsedDocument(parser.readDocument(), parser.duplicates);
  }

  /// Parses JSON that this server stored. The result may share parts with those of earlier calls.
  static Value parseStored(byte[] json) throws MalformedException {
    return new JsonTreeParser(json, /* isStored= */ true).readDocument();
  }

  private Value readDocument() throws MalformedException {
    Value value = readValue();
    tokens.expectEnd();
    return value;
  }

  private Value readValue() throws MalformedException {
    int first = tokens.peekToken();
    if (first != '{' && first != '[') {
      return tokens.readScalar();
    }
    open();
    Value value = first == '{' ? readMembers() : readItems();
    depth--;
    return value;
  }

  private ObjectValue readMembers() throws MalformedException {
    if (tokens.tryRead('}')) {
      return ObjectValue.empty();
    }
    ObjectValue.Builder object = ObjectValue.builder();
    indexes[depth] = -1;
    do {
      String name = tokens.readName();
      names[depth] = name;
      int earlierDuplicates = duplicates.size();
      Value value = mayBeShared() ? readShared(name) : readValue();
      int size = object.size();
      if (object.put(name, value).size() == size) {
        reportDuplicate(earlierDuplicates);
      }
    } while (tokens.hasMore('}'));
    return object.build();
  }

  private boolean mayBeShared() {
    if (!isStored || depth < FIRST_SHARED_LEVEL || depth > LAST_SHARED_LEVEL) {
      return false;
    }
    int first = tokens.peekToken();
    return first == '[' || (first == '{' && tokens.peek(tokens.position() + 1) != '}');
  }

  private Value readShared(String name) throws MalformedException {
    int start = tokens.position();
    int hash = SubtreeCache.hash(name, json, start);
    SubtreeCache.Entry cached = SubtreeCache.find(hash, json, start);
    if (cached != null) {
      tokens.advance(cached.length());
      return cached.value();
    }
    Value value = readValue();
    if (!tokens.hasRejectedNumber()) {
      SubtreeCache.offer(hash, json, start, tokens.position(), value);
    }
    return value;
  }

  private ListValue readItems() throws MalformedException {
    if (tokens.tryRead(']')) {
      return ListValue.empty();
    }
    List<Value> items = new ArrayList<>();
    do {
      indexes[depth] = items.size();
      items.add(readValue());
    } while (tokens.hasMore(']'));
    return new ListValue(items);
  }

  /// Moves past an opening bracket.
  private void open() throws MalformedException {
    tokens.advance(1);
    depth++;
    if (depth > (isStored ? JsonReader.MAX_STORED_DEPTH : JsonReader.MAX_DEPTH)) {
      throw new MalformedException(JsonReader.TOO_DEEP);
    }
    if (depth == names.length) {
      names = Arrays.copyOf(names, depth * 2);
      indexes = Arrays.copyOf(indexes, depth * 2);
    }
  }

  /// @param index its place in the list: as in Go, before the duplicates inside of its value
  private void reportDuplicate(int index) {
    if (duplicates.size() < JsonReader.MAX_STRICT_ERRORS && paths.isLeft()) {
      String path = paths.spend(path());
      if (!duplicates.contains(path)) {
        duplicates.add(index, path);
      }
    }
  }

  private String path() {
    StringBuilder path = new StringBuilder();
    for (int i = 1; i <= depth; i++) {
      if (indexes[i] >= 0) {
        path.append('[').append(indexes[i]).append(']');
      } else {
        path.append(path.isEmpty() ? "" : ".").append(names[i]);
      }
    }
    return path.toString();
  }
}
