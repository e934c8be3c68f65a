package io.binnacle.apimachinery.patch;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.patch.JsonPatchException.Reason;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A JSON document that is modified in place by JSON pointers (RFC 6901), so that thousands of
/// operations on a large object cost only what they change.
///
/// An object or a list becomes mutable when a pointer first leads through it. The members of such
/// an object are then sorted by name, as in the Go library, which reads them into maps. All other
/// values stay as they were. Confined to one thread.
final class MutableDocument {
  /// An unchanged value, or a mutable object or list.
  private sealed interface Node {}

  private record UnchangedNode(Value value) implements Node {}

  private record ObjectNode(Map<String, Node> members) implements Node {}

  private record ListNode(List<Node> items) implements Node {}

  private Node root;

  MutableDocument(Value document) {
    root = makeMutable(new UnchangedNode(document));
  }

  /// Returns the modified document.
  ///
  /// @throws JsonPatchException if it is nested deeper than request bodies may be, since code that
  ///   works on values is recursive
  Value value() throws JsonPatchException {
    Value value = toValue(root, JsonReader.MAX_DEPTH);
    if (JsonReader.isTooDeep(value)) {
      throw tooDeep();
    }
    return value;
  }

  /// Returns the value at a pointer; empty if the member is missing.
  ///
  /// @throws JsonPatchException if an index is out of range
  Optional<Value> find(String pointer) throws JsonPatchException {
    List<String> steps = steps(pointer);
    Optional<Node> found = child(parent(pointer, steps), steps.getLast());
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of(toValue(found.get(), JsonReader.MAX_DEPTH));
  }

  /// Adds a member or inserts an item; replaces a member that exists.
  void add(String pointer, Value value) throws JsonPatchException {
    add(pointer, new UnchangedNode(value));
  }

  private void add(String pointer, Node node) throws JsonPatchException {
    List<String> steps = steps(pointer);
    String step = steps.getLast();
    switch (parent(pointer, steps)) {
      case ObjectNode object -> object.members.put(step, node);
      case ListNode list -> {
        int size = list.items.size();
        list.items.add(step.equals("-") ? size : index(step, size + 1), node);
      }
      case UnchangedNode _ -> throw missing(pointer);
    }
  }

  /// Replaces a member or an item; adds a missing member.
  void replace(String pointer, Value value) throws JsonPatchException {
    List<String> steps = steps(pointer);
    String step = steps.getLast();
    switch (parent(pointer, steps)) {
      case ObjectNode object -> object.members.put(step, new UnchangedNode(value));
      case ListNode list ->
          list.items.set(index(step, list.items.size()), new UnchangedNode(value));
      case UnchangedNode _ -> throw missing(pointer);
    }
  }

  /// Replaces the whole document.
  void replaceAll(Value document) throws JsonPatchException {
    if (!(document instanceof ObjectValue) && !(document instanceof ListValue)) {
      throw new JsonPatchException("replace operation value must be object or array");
    }
    root = makeMutable(new UnchangedNode(document));
  }

  void remove(String pointer) throws JsonPatchException {
    removeNode(pointer);
  }

  void move(String from, String to) throws JsonPatchException {
    add(to, removeNode(from));
  }

  private Node removeNode(String pointer) throws JsonPatchException {
    List<String> steps = steps(pointer);
    String step = steps.getLast();
    return switch (parent(pointer, steps)) {
      case ObjectNode object -> {
        Node member = object.members.remove(step);
        if (member == null) {
          throw new JsonPatchException(
              Reason.NO_TARGET, "Unable to remove nonexistent key: " + step + ": missing value");
        }
        yield member;
      }
      case ListNode list -> list.items.remove(index(step, list.items.size()));
      case UnchangedNode _ -> throw missing(pointer);
    };
  }

  /// Splits a pointer into names of members and indexes.
  private static List<String> steps(String pointer) throws JsonPatchException {
    if (pointer.indexOf('/') < 0) {
      throw missing(pointer);
    }
    return Arrays.stream(pointer.split("/", -1))
        .skip(1)
        .map(part -> part.replace("~1", "/").replace("~0", "~"))
        .toList();
  }

  /// Returns the object or list that contains the target of a pointer, and makes everything on the
  /// way to it mutable.
  private Node parent(String pointer, List<String> steps) throws JsonPatchException {
    Node parent = root;
    for (String step : steps.subList(0, steps.size() - 1)) {
      Node inner = intermediateChild(parent, step).orElseThrow(() -> missing(pointer));
      if (inner instanceof UnchangedNode) {
        inner = makeMutable(inner);
        put(parent, step, inner);
      }
      parent = inner;
    }
    return parent;
  }

  /// Returns a child on the way to the target of the pointer. Like the Go library, treats an
  /// invalid index as a missing member here.
  private static Optional<Node> intermediateChild(Node parent, String step) {
    try {
      return child(parent, step);
    } catch (JsonPatchException wrongIndex) {
      return Optional.empty();
    }
  }

  private static Optional<Node> child(Node parent, String step) throws JsonPatchException {
    return switch (parent) {
      case ObjectNode object -> Optional.ofNullable(object.members.get(step));
      case ListNode list -> Optional.of(list.items.get(index(step, list.items.size())));
      case UnchangedNode _ -> Optional.empty();
    };
  }

  private static void put(Node parent, String step, Node child) throws JsonPatchException {
    switch (parent) {
      case ObjectNode object -> object.members.put(step, child);
      case ListNode list -> list.items.set(index(step, list.items.size()), child);
      case UnchangedNode _ -> {}
    }
  }

  /// Makes an object or a list mutable; returns other nodes as they are.
  private static Node makeMutable(Node node) {
    if (!(node instanceof UnchangedNode(Value value))) {
      return node;
    }
    return switch (value) {
      case ObjectValue object -> {
        Map<String, Node> members = new TreeMap<>();
        for (int i = 0; i < object.size(); i++) {
          members.put(object.nameAt(i), new UnchangedNode(object.valueAt(i)));
        }
        yield new ObjectNode(members);
      }
      case ListValue list -> {
        List<Node> items = new ArrayList<>(list.size());
        list.forEach(item -> items.add(new UnchangedNode(item)));
        yield new ListNode(items);
      }
      default -> node;
    };
  }

  /// @param levels how many more levels are allowed
  private static Value toValue(Node node, int levels) throws JsonPatchException {
    if (levels < 0) {
      throw tooDeep();
    }
    return switch (node) {
      case UnchangedNode(Value value) -> value;
      case ObjectNode(Map<String, Node> members) -> {
        ObjectValue.Builder object = ObjectValue.builder(members.size());
        for (Map.Entry<String, Node> member : members.entrySet()) {
          object.append(member.getKey(), toValue(member.getValue(), levels - 1));
        }
        yield object.build();
      }
      case ListNode(List<Node> items) -> {
        List<Value> values = new ArrayList<>(items.size());
        for (Node item : items) {
          values.add(toValue(item, levels - 1));
        }
        yield new ListValue(values);
      }
    };
  }

  private static JsonPatchException tooDeep() {
    return new JsonPatchException(JsonReader.TOO_DEEP);
  }

  private static int index(String step, int size) throws JsonPatchException {
    int index;
    try {
      index = Integer.parseInt(step);
    } catch (NumberFormatException e) {
      throw new JsonPatchException(
          Reason.NO_TARGET,
          "value was not a proper array index: '"
              + step
              + "': strconv.Atoi: parsing \""
              + step
              + "\": invalid syntax");
    }
    if (index >= size || index < -size) {
      throw new JsonPatchException(
          Reason.NO_TARGET,
          "Unable to access invalid index: " + index + ": invalid index referenced");
    }
    return index < 0 ? index + size : index;
  }

  private static JsonPatchException missing(String pointer) {
    return new JsonPatchException(
        Reason.NO_PARENT, "doc is missing path: \"" + pointer + "\": missing value");
  }
}
