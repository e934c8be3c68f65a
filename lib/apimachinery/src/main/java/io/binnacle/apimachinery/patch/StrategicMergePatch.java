package io.binnacle.apimachinery.patch;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.patch.PatchInstruction.Kind;
import io.binnacle.apimachinery.schema.JsonTypeName;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Applies strategic merge patches. They merge lists by the merge keys of the schema, and can
/// contain directives: `$patch`, `$retainKeys`, `$setElementOrder/x` and
/// `$deleteFromPrimitiveList/x`. An instance carries out the [PatchInstruction]s for one object.
public final class StrategicMergePatch {
  static final String DIRECTIVE = "$patch";
  private static final Value NO_ITEMS = new ListValue(List.of());

  private final ObjectValue patch;
  private final Schema schema;

  /// The fields of the object, as the instructions so far have left them.
  private final Map<String, Value> fields = new LinkedHashMap<>();

  private StrategicMergePatch(ObjectValue stored, ObjectValue patch, Schema schema) {
    this.patch = patch;
    this.schema = schema;
    for (int i = 0; i < stored.size(); i++) {
      fields.put(stored.nameAt(i), stored.valueAt(i));
    }
  }

  /// Applies a patch to an object.
  ///
  /// @throws ApiException with apimachinery's message if the patch is malformed or does not match
  ///   the schema
  public static ObjectValue apply(ObjectValue object, ObjectValue patch, StructSchema schema) {
    return merge(object, patch, schema);
  }

  /// Converts the body of a request to a patch.
  ///
  /// @throws ApiException 400 if the value is not an object
  public static ObjectValue parse(Value patch) {
    return switch (patch) {
      case ObjectValue object -> object;
      case NullValue none -> ObjectValue.empty();
      default ->
          throw ApiErrors.badRequest(
              "json: cannot unmarshal "
                  + JsonTypeName.of(patch)
                  + " into Go value of type map[string]interface {}");
    };
  }

  static ObjectValue merge(ObjectValue stored, ObjectValue patch, Schema schema) {
    return switch (patch.get(DIRECTIVE).orElse(null)) {
      case null -> new StrategicMergePatch(stored, patch, schema).run();
      case TextValue word when word.text().equals("replace") -> patch.without(DIRECTIVE);
      case TextValue word when word.text().equals("delete") -> ObjectValue.empty();
      default -> throw unknownDirective(patch);
    };
  }

  private ObjectValue run() {
    List<PatchInstruction> instructions = PatchInstruction.allOf(patch);
    for (PatchInstruction instruction : instructions) {
      if (!instruction.isPartOfOrder(patch)) {
        switch (instruction.kind()) {
          case RETAIN -> retain(instruction.argument(), instructions);
          case ORDER -> order(items(instruction.argument()), instruction.field());
          case SUBTRACT, CHANGE ->
              fields.compute(instruction.field(), (_, stored) -> changed(stored, instruction));
        }
      }
    }
    return ObjectValue.of(fields);
  }

  /// The names must include each field that the patch sets.
  private void retain(Value names, List<PatchInstruction> instructions) {
    Set<Value> retained = new HashSet<>(names instanceof ListValue list ? list.items() : List.of());
    Predicate<String> isDropped = name -> !retained.contains(Value.of(name));
    if (!(names instanceof ListValue)
        || instructions.stream()
            .filter(other -> other.kind() == Kind.CHANGE && other.argument() != NullValue.NULL)
            .map(PatchInstruction::key)
            .anyMatch(isDropped)) {
      throw ApiErrors.badRequest("invalid patch format of retainKeys");
    }
    fields.keySet().removeIf(isDropped);
  }

  private void order(List<Value> order, String name) {
    ListPatch list =
        new ListPatch(
            items(fields.getOrDefault(name, NO_ITEMS)),
            items(patch.get(name).orElse(NO_ITEMS)),
            PatchMeta.ofList(schema, name));
    boolean isNew = !fields.containsKey(name);
    if (!isNew || patch.has(name)) {
      fields.put(name, new ListValue(list.applyInOrder(order, isNew, patch.has(name))));
    }
  }

  /// Returns the new value of a field. Null stands for a missing field.
  private @Nullable Value changed(@Nullable Value stored, PatchInstruction instruction) {
    boolean subtracts = instruction.kind() == Kind.SUBTRACT;
    return switch (instruction.argument()) {
      case NullValue _ -> null;
      case ObjectValue change when stored instanceof ObjectValue object -> {
        PatchMeta meta = PatchMeta.ofObject(schema, instruction.field());
        yield meta.strategy().equals("replace") ? change : merge(object, change, meta.schema());
      }
      case ListValue change when stored instanceof ListValue items -> {
        PatchMeta meta = PatchMeta.ofList(schema, instruction.field());
        ListPatch list = new ListPatch(items.items(), change.items(), meta);
        yield new ListValue(subtracts ? list.subtract() : list.apply());
      }
      case Value _ when subtracts -> stored;
      case Value change -> {
        // There is nothing that the nulls and directives of a new value could apply to.
        Value plain = prune(change, NullValue.NULL::equals, _ -> false);
        yield hasDirective(plain) ? null : dropDirectives(plain);
      }
    };
  }

  /// Removes the objects within a value that have a `$patch` directive.
  static Value dropDirectives(Value value) {
    return prune(value, StrategicMergePatch::hasDirective, StrategicMergePatch::hasDirective);
  }

  /// Removes members of objects and items of lists, at any depth.
  private static Value prune(Value value, Predicate<Value> members, Predicate<Value> items) {
    return switch (value) {
      case ObjectValue object -> {
        ObjectValue.Builder kept = ObjectValue.builder(object.size());
        for (int i = 0; i < object.size(); i++) {
          if (!members.test(object.valueAt(i))) {
            kept.put(object.nameAt(i), prune(object.valueAt(i), members, items));
          }
        }
        yield kept.build();
      }
      case ListValue list ->
          MergePatch.mapItems(
              new ListValue(list.items().stream().filter(items.negate()).toList()),
              item -> prune(item, members, items));
      default -> value;
    };
  }

  static List<Value> items(Value value) {
    if (value instanceof ListValue list) {
      return list.items();
    }
    throw PatchErrors.wrongType(NO_ITEMS, value);
  }

  static boolean hasDirective(Value value) {
    return value instanceof ObjectValue object && object.has(DIRECTIVE);
  }

  static ApiException unknownDirective(ObjectValue patch) {
    return ApiErrors.withoutReason(
        "unknown patch type: %s in map: %s"
            .formatted(
                GoValues.formatAsText(patch.get(DIRECTIVE).orElseThrow()), GoValues.format(patch)));
  }
}
