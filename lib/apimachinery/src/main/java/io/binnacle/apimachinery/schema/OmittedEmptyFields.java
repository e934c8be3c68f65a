package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// The empty lists, maps and bytes that a client sent in fields with `omitempty`. Normalizing drops
/// them, and they are not stored. But Go distinguishes empty fields from absent ones in memory, so
/// upstream's validation may treat them differently and show them in messages. Immutable.
public final class OmittedEmptyFields {
  private static final String SELECTOR = ".meta.v1.LabelSelector";
  private static final OmittedEmptyFields NONE =
      new OmittedEmptyFields(
          ObjectValue.empty(), new StructSchema("", /* atomic= */ false, List::of));

  /// A tree of the sent object's fields whose leaves are the empty values; items of lists are named
  /// by index.
  private final ObjectValue tree;

  private final StructSchema schema;

  private OmittedEmptyFields(ObjectValue tree, StructSchema schema) {
    this.tree = tree;
    this.schema = schema;
  }

  public static OmittedEmptyFields none() {
    return NONE;
  }

  /// @param sent the object as it was sent
  public static OmittedEmptyFields of(ObjectValue sent, StructSchema schema) {
    return of(sent, schema, ObjectValue.empty());
  }

  /// Like [#of(ObjectValue, StructSchema)], but skips the [subtrees][Subtrees] that normalizing
  /// left unchanged.
  ///
  /// @param normalized a normalized object; may be empty
  public static OmittedEmptyFields of(
      ObjectValue sent, StructSchema schema, ObjectValue normalized) {
    ObjectValue tree = findInStruct(sent, schema, normalized);
    return tree.isEmpty() ? NONE : new OmittedEmptyFields(tree, schema);
  }

  public boolean isEmpty() {
    return tree.isEmpty();
  }

  /// Adds the empty fields to an object where their parents still exist and nothing replaced them.
  /// Does not add empty bytes: upstream stores these, so that sending them again changes nothing.
  public ObjectValue restoreIn(ObjectValue object) {
    return tree.isEmpty()
        ? object
        : new Restorer(/* includesBytes= */ false).restoreStruct(object, tree, schema);
  }

  /// Adds the empty fields that Go's messages show: all except those of label selectors.
  public ObjectValue restoreForMessages(ObjectValue object) {
    return tree.isEmpty()
        ? object
        : new Restorer(/* includesBytes= */ true)
            .restoreStruct(object, withoutSelectors(tree, schema), schema);
  }

  /// Adds the empty fields inside of atomic lists, which Go compares without regard to `omitempty`.
  public ObjectValue restoreInAtomicLists(ObjectValue object) {
    return tree.isEmpty()
        ? object
        : new Restorer(/* includesBytes= */ false)
            .restoreStruct(object, onlyInAtomicLists(tree, schema), schema);
  }

  private static ObjectValue onlyInAtomicLists(ObjectValue tree, Schema schema) {
    if (schema instanceof ListSchema list && list.mapKeys().isEmpty()) {
      return tree;
    }
    ObjectValue.Builder kept = ObjectValue.builder();
    for (String name : tree.names()) {
      Schema below =
          switch (schema) {
            case StructSchema struct -> struct.field(name).orElseThrow().schema();
            case ListSchema list -> list.element();
            case MapSchema map -> map.value();
            default -> schema;
          };
      tree.object(name)
          .filter(inner -> !isLeaf(inner))
          .map(inner -> onlyInAtomicLists(inner, below))
          .filter(inner -> !inner.isEmpty())
          .ifPresent(inner -> kept.put(name, inner));
    }
    return kept.build();
  }

  private static ObjectValue withoutSelectors(ObjectValue tree, StructSchema schema) {
    if (schema.name().endsWith(SELECTOR)) {
      return ObjectValue.empty();
    }
    ObjectValue kept = tree;
    for (Field field : schema.fields()) {
      Optional<Value> member = tree.get(field.name()).filter(v -> !isLeaf(v));
      if (member.isPresent() && member.get() instanceof ObjectValue inner) {
        ObjectValue remaining = withoutSelectors(inner, field.schema());
        kept =
            remaining.isEmpty() ? kept.without(field.name()) : kept.with(field.name(), remaining);
      }
    }
    return kept;
  }

  private static ObjectValue withoutSelectors(ObjectValue tree, Schema schema) {
    return switch (schema) {
      case StructSchema struct -> withoutSelectors(tree, struct);
      case ListSchema list -> withoutSelectorsInEach(tree, list.element());
      case MapSchema map -> withoutSelectorsInEach(tree, map.value());
      default -> tree;
    };
  }

  private static ObjectValue withoutSelectorsInEach(ObjectValue tree, Schema element) {
    ObjectValue.Builder kept = ObjectValue.builder(tree.size());
    for (int i = 0; i < tree.size(); i++) {
      Value remaining = tree.valueAt(i);
      if (remaining instanceof ObjectValue inner && !inner.isEmpty()) {
        remaining = orNull(withoutSelectors(inner, element));
      }
      if (remaining != NullValue.NULL) {
        kept.append(tree.nameAt(i), remaining);
      }
    }
    return kept.build();
  }

  private static ObjectValue findInStruct(ObjectValue sent, StructSchema schema, Value normalized) {
    ObjectValue.Builder found = ObjectValue.builder(0);
    for (int i = 0; i < sent.size(); i++) {
      Value counterpart = Subtrees.memberCounterpart(sent, i, normalized);
      if (Subtrees.isSame(sent.valueAt(i), counterpart)) {
        continue;
      }
      Optional<Field> field = schema.field(sent.nameAt(i));
      if (field.isPresent()
          && (isEmptyMap(sent.valueAt(i), field.get())
              || !JsonSchemaPropsUnions.isUnion(schema, field.get()))) {
        boolean omitsEmpty = field.get().presence() == JsonPresence.OMIT_EMPTY;
        Value emptyFields =
            emptyFieldsIn(sent.valueAt(i), field.get().schema(), omitsEmpty, counterpart);
        if (emptyFields != NullValue.NULL) {
          found.append(sent.nameAt(i), emptyFields);
        }
      }
    }
    return found.build();
  }

  private static boolean isEmptyMap(Value value, Field field) {
    return field.schema() instanceof MapSchema && value.equals(ObjectValue.empty());
  }

  /// Returns the tree of the empty fields in a value; a JSON null if there are none.
  ///
  /// @param omitsEmpty whether Go omits the value itself if it is empty
  private static Value emptyFieldsIn(
      Value sent, Schema schema, boolean omitsEmpty, Value normalized) {
    if (Subtrees.isSame(sent, normalized)) {
      return NullValue.NULL;
    }
    return switch (schema) {
      case StructSchema struct when sent instanceof ObjectValue object ->
          orNull(findInStruct(object, struct, normalized));
      case ListSchema list when sent instanceof ListValue items ->
          items.isEmpty() && omitsEmpty ? items : findInItems(items, list.element(), normalized);
      case MapSchema map when sent instanceof ObjectValue object ->
          object.isEmpty() && omitsEmpty ? object : findInEntries(object, map.value(), normalized);
      case ScalarSchema(ScalarType type) when type == ScalarType.BYTES && omitsEmpty ->
          sent instanceof TextValue text && text.text().isEmpty() ? text : NullValue.NULL;
      default -> NullValue.NULL;
    };
  }

  private static Value findInItems(ListValue sent, Schema element, Value normalized) {
    ObjectValue.Builder found = ObjectValue.builder(0);
    for (int i = 0; i < sent.size(); i++) {
      Value counterpart = Subtrees.itemCounterpart(sent, i, normalized);
      Value part = emptyFieldsIn(sent.get(i), element, /* omitsEmpty= */ false, counterpart);
      if (part != NullValue.NULL) {
        found.append(Integer.toString(i), part);
      }
    }
    return orNull(found.build());
  }

  private static Value findInEntries(ObjectValue sent, Schema element, Value normalized) {
    ObjectValue.Builder found = ObjectValue.builder(0);
    for (int i = 0; i < sent.size(); i++) {
      Value counterpart = Subtrees.memberCounterpart(sent, i, normalized);
      Value part = emptyFieldsIn(sent.valueAt(i), element, /* omitsEmpty= */ false, counterpart);
      if (part != NullValue.NULL) {
        found.append(sent.nameAt(i), part);
      }
    }
    return orNull(found.build());
  }

  private static Value orNull(ObjectValue found) {
    return found.isEmpty() ? NullValue.NULL : found;
  }

  private static boolean isLeaf(Value value) {
    return value instanceof ListValue
        || value instanceof TextValue
        || (value instanceof ObjectValue object && object.isEmpty());
  }

  /// Adds the empty fields to an object.
  ///
  /// @param includesBytes whether to add empty bytes too
  private record Restorer(boolean includesBytes) {
    ObjectValue restoreStruct(ObjectValue object, ObjectValue tree, StructSchema schema) {
      ObjectValue.Builder result = ObjectValue.builder(object.size() + 1);
      for (Field field : schema.fields()) {
        Optional<Value> emptyField = tree.get(field.name());
        Optional<Value> kept = object.get(field.name()).filter(v -> v != NullValue.NULL);
        if (emptyField.isEmpty()) {
          object.get(field.name()).ifPresent(v -> result.append(field.name(), v));
        } else if (kept.isPresent()) {
          result.append(field.name(), restoreValue(kept.get(), emptyField.get(), field.schema()));
        } else if (isLeaf(emptyField.get())
            && (includesBytes || !(emptyField.get() instanceof TextValue))) {
          result.append(field.name(), emptyField.get());
        }
      }
      return result.build();
    }

    private Value restoreValue(Value value, Value emptyField, Schema schema) {
      if (!(emptyField instanceof ObjectValue tree) || tree.isEmpty()) {
        return value;
      }
      return switch (schema) {
        case StructSchema struct when value instanceof ObjectValue object ->
            restoreStruct(object, tree, struct);
        case MapSchema map when value instanceof ObjectValue object -> {
          ObjectValue.Builder changed = ObjectValue.builder(object.size());
          for (int i = 0; i < object.size(); i++) {
            Value inner = tree.get(object.nameAt(i)).orElse(NullValue.NULL);
            changed.append(object.nameAt(i), restoreValue(object.valueAt(i), inner, map.value()));
          }
          yield changed.build();
        }
        case ListSchema list when value instanceof ListValue items -> {
          Value[] changed = items.stream().toArray(Value[]::new);
          for (String name : tree.names()) {
            int index = Integer.parseInt(name);
            if (index < changed.length) {
              Value inner = tree.get(name).orElse(NullValue.NULL);
              changed[index] = restoreValue(changed[index], inner, list.element());
            }
          }
          yield new ListValue(List.of(changed));
        }
        default -> value;
      };
    }
  }
}
