package io.binnacle.spi.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A JSON object: members in the order in which they were written, each name once.
///
/// Equality ignores the order of members, as JSON does. Immutable and thread-safe. Made for
/// Kubernetes objects: few members, read often, so names and values lie in two arrays and only
/// large objects get a hash index.
public final class ObjectValue implements Value {
  /// Up to this number of members, a scan of the names is faster than a hash table.
  private static final int MAX_SIZE_WITHOUT_INDEX = 12;

  /// The maximum number of occupied slots, per name on average, that may be skipped while the hash
  /// table is built. Ordinary names need less than one; more means that a client chose names with
  /// equal hashes.
  private static final int MAX_PROBES_PER_NAME = 8;

  private static final ObjectValue EMPTY = new ObjectValue(new String[0], new Value[0]);

  private final String[] names;
  private final Value[] values;

  /// The positions of the members, arranged for a search by name as `buildIndex` describes. The
  /// first search in a large object builds it.
  private volatile int @Nullable [] index;

  /// The JSON of an object that is written again and again. Only [JsonEncoder] uses it.
  volatile byte @Nullable [] json;

  /// How often [JsonEncoder] has written this object without keeping its JSON. Not synchronized:
  /// after a lost update, the JSON is only kept later.
  byte writes;

  private ObjectValue(String[] names, Value[] values) {
    this.names = names;
    this.values = values;
  }

  public static ObjectValue empty() {
    return EMPTY;
  }

  public static ObjectValue of(String name, Value value) {
    return new ObjectValue(new String[] {name}, new Value[] {value});
  }

  public static ObjectValue of(Map<String, ? extends Value> members) {
    Builder builder = builder(members.size());
    members.forEach(builder::put);
    return builder.build();
  }

  public static Builder builder() {
    return new Builder(8);
  }

  public static Builder builder(int expectedSize) {
    return new Builder(expectedSize);
  }

  public int size() {
    return names.length;
  }

  public boolean isEmpty() {
    return names.length == 0;
  }

  /// Returns the name of the member at `position`, from 0 to `size() - 1`.
  public String nameAt(int position) {
    return names[position];
  }

  /// The value of the member at `position`, from 0 to `size() - 1`.
  public Value valueAt(int position) {
    return values[position];
  }

  /// Returns the position of the member with this name, or -1 if there is none. Unlike [#get], it
  /// allocates nothing, which matters in code that reads every object of a large collection.
  ///
  /// ```java
  /// int position = pod.positionOf("spec");
  /// Value spec = position < 0 ? ObjectValue.empty() : pod.valueAt(position);
  /// ```
  public int positionOf(String name) {
    return names.length <= MAX_SIZE_WITHOUT_INDEX
        ? scan(names, names.length, name)
        : searchIndex(name);
  }

  public List<String> names() {
    return List.of(names);
  }

  public boolean has(String name) {
    return positionOf(name) >= 0;
  }

  /// The member's value; empty when there is no such member. A member that is JSON null is present.
  public Optional<Value> get(String name) {
    return Optional.ofNullable(find(name));
  }

  /// The value found by following `path` through objects; empty when a step is missing or passes
  /// through something that is not an object.
  public Optional<Value> at(String... path) {
    return Optional.ofNullable(findAt(path));
  }

  /// The string at `path`; empty when it is missing or not a string.
  public Optional<String> text(String... path) {
    return findAt(path) instanceof TextValue found ? Optional.of(found.text()) : Optional.empty();
  }

  /// Whether the value at `path` is the string `text`, as in `pod.hasTextAt("Running", "status",
  /// "phase")`. A missing value equals no string, not even the empty one.
  public boolean hasTextAt(String text, String... path) {
    return findAt(path) instanceof TextValue found && found.text().equals(text);
  }

  /// The integer at `path`; empty when it is missing or not an integer.
  public Optional<Long> integer(String... path) {
    return findAt(path) instanceof NumberValue.IntegerNumber found
        ? Optional.of(found.number())
        : Optional.empty();
  }

  /// Whether the value at `path` is JSON true.
  public boolean flag(String... path) {
    return findAt(path) == BoolValue.TRUE;
  }

  /// The object at `path`; empty when it is missing or not an object.
  public Optional<ObjectValue> object(String... path) {
    return findAt(path) instanceof ObjectValue found ? Optional.of(found) : Optional.empty();
  }

  /// The items of the list at `path`; an empty list when it is missing or not a list.
  public List<Value> items(String... path) {
    return findAt(path) instanceof ListValue found ? found.items() : List.of();
  }

  /// The objects in the list at `path`, without items of other types; an empty list when it is
  /// missing or not a list. The result is unmodifiable.
  public List<ObjectValue> objects(String... path) {
    List<Value> items = items(path);
    if (items.isEmpty()) {
      return Collections.emptyList();
    }
    List<ObjectValue> objects = new ArrayList<>(items.size());
    for (int i = 0; i < items.size(); i++) {
      if (items.get(i) instanceof ObjectValue object) {
        objects.add(object);
      }
    }
    return Collections.unmodifiableList(objects);
  }

  /// The strings in the list at `path`, without items of other types; an empty list when it is
  /// missing or not a list. The result is unmodifiable.
  public List<String> texts(String... path) {
    List<String> texts = new ArrayList<>();
    for (Value item : items(path)) {
      if (item instanceof TextValue text) {
        texts.add(text.text());
      }
    }
    return Collections.unmodifiableList(texts);
  }

  /// This object with `name` set to `value`: in place when the member exists, at the end otherwise.
  public ObjectValue with(String name, Value value) {
    int position = positionOf(name);
    if (position >= 0) {
      return values[position].equals(value) ? this : replaced(position, value);
    }
    String[] longerNames = Arrays.copyOf(names, names.length + 1);
    Value[] longerValues = Arrays.copyOf(values, values.length + 1);
    longerNames[names.length] = name;
    longerValues[values.length] = value;
    return new ObjectValue(longerNames, longerValues);
  }

  /// This object with the value at `path` set; missing objects on the path are created, and other
  /// values on the path are replaced by objects.
  public ObjectValue withAt(Value value, String... path) {
    if (path.length == 0) {
      throw new IllegalArgumentException("the path must name a member");
    }
    return withFrom(path, 0, value);
  }

  private ObjectValue withFrom(String[] path, int level, Value value) {
    String name = path[level];
    if (level == path.length - 1) {
      return with(name, value);
    }
    int position = positionOf(name);
    return position >= 0 && values[position] instanceof ObjectValue child
        ? replaced(position, child.withFrom(path, level + 1, value))
        : with(name, EMPTY.withFrom(path, level + 1, value));
  }

  /// Returns this object with another value at a position; itself if that is the same instance.
  @SuppressWarnings("ReferenceEquality")
  private ObjectValue replaced(int position, Value value) {
    if (values[position] == value) {
      return this;
    }
    Value[] changed = values.clone();
    changed[position] = value;
    ObjectValue result = new ObjectValue(names, changed);
    if (names.length > MAX_SIZE_WITHOUT_INDEX) {
      result.index = index;
    }
    return result;
  }

  public ObjectValue without(String name) {
    int position = positionOf(name);
    if (position < 0) {
      return this;
    }
    int rest = names.length - position - 1;
    String[] fewerNames = Arrays.copyOf(names, names.length - 1);
    Value[] fewerValues = Arrays.copyOf(values, values.length - 1);
    System.arraycopy(names, position + 1, fewerNames, position, rest);
    System.arraycopy(values, position + 1, fewerValues, position, rest);
    return new ObjectValue(fewerNames, fewerValues);
  }

  /// This object without the member at `path`; the objects on the path are kept, even if they
  /// become empty.
  public ObjectValue withoutAt(String... path) {
    return withoutFrom(path, 0);
  }

  private ObjectValue withoutFrom(String[] path, int level) {
    if (level == path.length - 1) {
      return without(path[level]);
    }
    int position = positionOf(path[level]);
    return position >= 0 && values[position] instanceof ObjectValue child
        ? replaced(position, child.withoutFrom(path, level + 1))
        : this;
  }

  private @Nullable Value find(String name) {
    int position = positionOf(name);
    return position < 0 ? null : values[position];
  }

  private @Nullable Value findAt(String[] path) {
    Value current = this;
    for (String name : path) {
      if (!(current instanceof ObjectValue object)) {
        return null;
      }
      current = object.find(name);
    }
    return current;
  }

  private int searchIndex(String name) {
    int[] slots = index;
    if (slots == null) {
      slots = buildIndex();
      index = slots;
    }
    if (slots.length == names.length) { // A hash table always has more slots than names.
      return searchSorted(slots, name);
    }
    int mask = slots.length - 1;
    for (int slot = spread(name) & mask; slots[slot] != 0; slot = (slot + 1) & mask) {
      int candidate = slots[slot] - 1;
      if (names[candidate].equals(name)) {
        return candidate;
      }
    }
    return -1;
  }

  /// Returns the position of a name among the first `size` ones, or -1. Most searches fail, and a
  /// string keeps its hash, so that is compared first.
  private static int scan(String[] names, int size, String name) {
    int hash = Objects.hashCode(name);
    for (int i = 0; i < size; i++) {
      if (names[i].hashCode() == hash && names[i].equals(name)) {
        return i;
      }
    }
    return -1;
  }

  /// Returns a hash table with at least twice as many slots as names, each slot with the position
  /// of its name plus one. For names that were chosen to have equal hashes, returns the positions
  /// sorted by name instead, exactly as many as there are names.
  private int[] buildIndex() {
    int[] slots = new int[Integer.highestOneBit(names.length) * 4];
    int mask = slots.length - 1;
    long remainingProbes = (long) MAX_PROBES_PER_NAME * names.length;
    for (int i = 0; i < names.length; i++) {
      int slot = spread(names[i]) & mask;
      while (slots[slot] != 0) {
        slot = (slot + 1) & mask;
        if (--remainingProbes < 0) {
          return sortedPositions();
        }
      }
      slots[slot] = i + 1;
    }
    return slots;
  }

  private int[] sortedPositions() {
    return IntStream.range(0, names.length)
        .boxed()
        .sorted(Comparator.comparing(position -> names[position]))
        .mapToInt(position -> position)
        .toArray();
  }

  private int searchSorted(int[] sorted, String name) {
    int low = 0;
    int high = sorted.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = names[sorted[middle]].compareTo(name);
      if (order == 0) {
        return sorted[middle];
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -1;
  }

  /// Returns a hash of a name. Its lower bits select the slot, so they depend on all bits of
  /// `hashCode`.
  private static int spread(String name) {
    int h = name.hashCode();
    return h ^ (h >>> 16);
  }

  @Override
  public boolean equals(Object other) {
    if (this == other) {
      return true;
    }
    if (!(other instanceof ObjectValue that) || that.names.length != names.length) {
      return false;
    }
    for (int i = 0; i < names.length; i++) {
      // Objects of the same origin usually have their members in the same order: look there first.
      Value otherValue = that.names[i].equals(names[i]) ? that.values[i] : that.find(names[i]);
      if (!Objects.equals(values[i], otherValue)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public int hashCode() {
    int sum = 0;
    for (int i = 0; i < names.length; i++) {
      sum += Hashing.of(names[i], values[i].hashCode());
    }
    return sum;
  }

  /// For logs and test failures; not JSON.
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("{");
    for (int i = 0; i < names.length; i++) {
      text.append(i == 0 ? "" : ", ").append(names[i]).append(": ").append(values[i]);
    }
    return text.append('}').toString();
  }

  /// Collects members in order. Confined to one thread.
  public static final class Builder {
    private String[] names;
    private Value[] values;
    private int size;

    /// Whether a built object has the arrays. They are then full, so that appending copies them.
    private boolean isShared;

    /// The positions of the names. The first search in a large object builds it.
    private @Nullable Map<String, Integer> positions;

    private Builder(int expectedSize) {
      if (expectedSize < 0) {
        throw new IllegalArgumentException("the expected size is negative: " + expectedSize);
      }
      names = expectedSize == 0 ? EMPTY.names : new String[expectedSize];
      values = expectedSize == 0 ? EMPTY.values : new Value[expectedSize];
    }

    /// Sets a member; an existing name keeps its position and gets the new value.
    public Builder put(String name, Value value) {
      int position = position(name);
      if (position >= 0) {
        if (isShared) {
          values = values.clone();
          isShared = false;
        }
        values[position] = value;
      } else {
        append(name, value);
      }
      return this;
    }

    public Builder put(String name, String text) {
      return put(name, new TextValue(text));
    }

    public Builder put(String name, long number) {
      return put(name, NumberValue.of(number));
    }

    public Builder put(String name, boolean flag) {
      return put(name, Value.of(flag));
    }

    /// Appends a member without a look-up. The caller must know that the name is new.
    public Builder append(String name, Value value) {
      if (positions != null) {
        positions.put(name, size);
      }
      if (size == names.length) {
        names = Arrays.copyOf(names, 2 * size + 1);
        values = Arrays.copyOf(values, names.length);
      }
      names[size] = name;
      values[size++] = value;
      return this;
    }

    /// Sets all members of an object, in its order, each as [#put(String, Value)] does.
    public Builder putAll(ObjectValue members) {
      if (size == 0) {
        size = members.size();
        names = Arrays.copyOf(members.names, Math.max(size, names.length));
        values = Arrays.copyOf(members.values, names.length);
        return this;
      }
      for (int i = 0; i < members.names.length; i++) {
        put(members.names[i], members.values[i]);
      }
      return this;
    }

    public boolean has(String name) {
      return position(name) >= 0;
    }

    public int size() {
      return size;
    }

    private int position(String name) {
      if (size <= MAX_SIZE_WITHOUT_INDEX) {
        return scan(names, size, name);
      }
      Map<String, Integer> lookup = positions;
      if (lookup == null) {
        lookup = new HashMap<>();
        for (int i = 0; i < size; i++) {
          lookup.put(names[i], i);
        }
        positions = lookup;
      }
      return lookup.getOrDefault(name, -1);
    }

    public ObjectValue build() {
      if (size == 0) {
        return EMPTY;
      }
      if (size < names.length) {
        return new ObjectValue(Arrays.copyOf(names, size), Arrays.copyOf(values, size));
      }
      isShared = true;
      return new ObjectValue(names, values);
    }
  }
}
