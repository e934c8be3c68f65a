package io.binnacle.apimachinery.schema;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The fields of a struct by their protobuf numbers. A struct that Go embeds is a message of its
/// own in protobuf, so its fields have numbers within that message. Immutable.
public final class ProtobufFieldNumbers {
  /// Marks `kind` and `apiVersion`, which have no field number: protobuf has them in the envelope.
  private static final int NO_NUMBER = 0;

  private static final ProtobufFieldNumbers NONE = new ProtobufFieldNumbers(List.of(), 0);

  /// A field or an embedded struct with its number.
  public sealed interface Member {
    int number();

    /// @param byValue whether Go holds the field by value, so that it is written even if it is zero
    record SingleField(int number, Field field, boolean byValue) implements Member {
      SingleField(int number, Field field) {
        this(number, field, byValue(field));
      }

      private static boolean byValue(Field field) {
        boolean value =
            field.presence() == JsonPresence.OMIT_EMPTY || field.presence() == JsonPresence.ALWAYS;
        return value
            && switch (field.schema()) {
              case ScalarSchema(ScalarType type) -> type != ScalarType.BYTES;
              case StructSchema _, AnySchema _ -> true;
              case ListSchema _, MapSchema _ -> false;
            };
      }
    }

    record EmbeddedStruct(int number, ProtobufFieldNumbers numbers) implements Member {}
  }

  private final Map<Integer, Field> fields = new HashMap<>();
  private final Map<Integer, ProtobufFieldNumbers> embedded = new HashMap<>();
  private final List<Member> descending;

  /// @param allFields the fields of a message and of the messages embedded in it
  /// @param depth how many messages this one is embedded in
  private ProtobufFieldNumbers(List<Field> allFields, int depth) {
    Map<Integer, List<Field>> embeddedFields = new HashMap<>();
    for (Field field : allFields) {
      List<Integer> path = field.protoPath();
      if (path.getFirst() == NO_NUMBER) {
        continue;
      }
      if (path.size() == depth + 1) {
        fields.putIfAbsent(path.get(depth), field);
      } else if (path.size() > depth) {
        embeddedFields.computeIfAbsent(path.get(depth), _ -> new ArrayList<>()).add(field);
      }
    }
    embeddedFields.forEach(
        (number, fieldsOfStruct) ->
            embedded.put(number, new ProtobufFieldNumbers(fieldsOfStruct, depth + 1)));
    List<Member> members = new ArrayList<>();
    fields.forEach((number, field) -> members.add(new Member.SingleField(number, field)));
    embedded.forEach((number, inner) -> members.add(new Member.EmbeddedStruct(number, inner)));
    members.sort(Comparator.comparingInt(Member::number).reversed());
    descending = List.copyOf(members);
  }

  static ProtobufFieldNumbers of(List<Field> fields) {
    return fields.isEmpty() ? NONE : new ProtobufFieldNumbers(fields, 0);
  }

  /// Returns the field with a number.
  public Optional<Field> field(int number) {
    return Optional.ofNullable(fields.get(number));
  }

  /// Returns the fields of the embedded struct with a number.
  public Optional<ProtobufFieldNumbers> embedded(int number) {
    return Optional.ofNullable(embedded.get(number));
  }

  /// Returns all fields and embedded structs, the highest number first.
  public List<Member> membersDescending() {
    return descending;
  }
}
