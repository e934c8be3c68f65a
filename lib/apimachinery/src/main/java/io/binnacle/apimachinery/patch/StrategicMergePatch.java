package io.binnacle.apimachinery.patch;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.schema.JsonTypeName;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Applies strategic merge patches. They merge lists by the merge keys of the schema, and can
/// contain directives: `$patch`, `$retainKeys`, `$setElementOrder/x` and
/// `$deleteFromPrimitiveList/x`.
public final class StrategicMergePatch {
  static final String DIRECTIVE = "$patch";
  private static final String RETAIN_KEYS = "$retainKeys";
  private static final String DELETE_FROM_LIST = "$deleteFromPrimitiveList";
  private static final String SET_ELEMENT_ORDER = "$setElementOrder";

  private StrategicMergePatch() {}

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

  static ObjectValue merge(ObjectValue original, ObjectValue patch, Schema schema) {
    if (patch.has(DIRECTIVE)) {
      return applyDirective(patch);
    }
    Map<String, Value> changes = members(patch);
    Map<String, Value> result = members(original);
    retainKeys(result, changes);
    setElementOrders(result, changes, schema);
    for (Map.Entry<String, Value> change : changes.entrySet()) {
      String name = change.getKey();
      boolean deleteFromPrimitiveList = name.startsWith(DELETE_FROM_LIST);
      if (deleteFromPrimitiveList) {
        name = fieldName(name, DELETE_FROM_LIST, "invalid patch format of primitive list");
      }
      mergeMember(result, name, change.getValue(), deleteFromPrimitiveList, schema);
    }
    return ObjectValue.of(result);
  }

  private static ObjectValue applyDirective(ObjectValue patch) {
    Value directive = patch.get(DIRECTIVE).orElseThrow();
    if (isDirective(directive, "replace")) {
      return patch.without(DIRECTIVE);
    }
    if (isDirective(directive, "delete")) {
      return ObjectValue.empty();
    }
    throw unknownDirective(directive, patch);
  }

  static boolean isDirective(Value directive, String name) {
    return directive instanceof TextValue text && text.text().equals(name);
  }

  static ApiException unknownDirective(Value directive, ObjectValue patch) {
    return PatchErrors.internalError(
        "unknown patch type: "
            + GoValueFormatter.asText(directive)
            + " in map: "
            + GoValueFormatter.of(patch));
  }

  private static void mergeMember(
      Map<String, Value> result,
      String name,
      Value change,
      boolean deleteFromPrimitiveList,
      Schema schema) {
    if (change == NullValue.NULL) {
      result.remove(name);
      return;
    }
    Value current = result.getOrDefault(name, NullValue.NULL);
    if (current instanceof ObjectValue before && change instanceof ObjectValue changes) {
      PatchMeta meta = PatchMeta.ofObject(schema, name);
      result.put(
          name,
          meta.strategy().equals("replace") ? changes : merge(before, changes, meta.schema()));
    } else if (current instanceof ListValue before && change instanceof ListValue changes) {
      PatchMeta meta = PatchMeta.ofList(schema, name);
      result.put(
          name,
          new ListValue(mergeList(before.items(), changes.items(), meta, deleteFromPrimitiveList)));
    } else if (!deleteFromPrimitiveList) {
      Value plain = withoutNulls(change);
      if (hasDirective(plain)) {
        result.remove(name);
      } else {
        result.put(name, withoutDirectives(plain));
      }
    }
  }

  private static List<Value> mergeList(
      List<Value> original, List<Value> patch, PatchMeta meta, boolean deleteFromPrimitiveList) {
    return meta.strategy().equals("merge") || deleteFromPrimitiveList
        ? ListMerge.merge(original, patch, meta, deleteFromPrimitiveList)
        : patch;
  }

  /// Removes the fields that `$retainKeys` does not list.
  private static void retainKeys(Map<String, Value> result, Map<String, Value> changes) {
    Value retained = changes.remove(RETAIN_KEYS);
    if (retained == null) {
      return;
    }
    if (!(retained instanceof ListValue names)) {
      throw badRetainKeys();
    }
    Set<Value> kept = new HashSet<>(names.items());
    changes.forEach(
        (name, change) -> {
          boolean exempt =
              change == NullValue.NULL
                  || name.startsWith(DELETE_FROM_LIST)
                  || name.startsWith(SET_ELEMENT_ORDER);
          if (!exempt && !kept.contains(Value.of(name))) {
            throw badRetainKeys();
          }
        });
    result.keySet().removeIf(name -> !kept.contains(Value.of(name)));
  }

  private static ApiException badRetainKeys() {
    return ApiErrors.badRequest("invalid patch format of retainKeys");
  }

  /// Merges the lists that have a `$setElementOrder`, and orders them by it.
  private static void setElementOrders(
      Map<String, Value> result, Map<String, Value> changes, Schema schema) {
    for (String key : List.copyOf(changes.keySet())) {
      if (key.startsWith(SET_ELEMENT_ORDER)) {
        List<Value> order = items(changes, key);
        changes.remove(key);
        String name =
            fieldName(key, SET_ELEMENT_ORDER, "invalid patch format of setElementOrder list");
        boolean inOriginal = result.containsKey(name);
        boolean inPatch = changes.containsKey(name);
        List<Value> original = inOriginal ? items(result, name) : List.of();
        List<Value> patch = inPatch ? items(changes, name) : List.of();
        PatchMeta meta = PatchMeta.ofList(schema, name);
        ListMerge.checkOrder(patch, order, meta.mergeKey());
        if (inOriginal || inPatch) {
          List<Value> merged = original;
          if (inPatch) {
            merged =
                inOriginal
                    ? mergeList(original, patch, meta, /* deleteFromPrimitiveList= */ false)
                    : withoutDirectives(patch);
          }
          result.put(
              name,
              new ListValue(ListMerge.sortBySetElementOrder(merged, original, patch, order, meta)));
          changes.remove(name);
        }
      }
    }
  }

  private static List<Value> items(Map<String, Value> members, String name) {
    Value value = members.getOrDefault(name, NullValue.NULL);
    if (value instanceof ListValue list) {
      return list.items();
    }
    throw ListMerge.badType("[]interface {}", value);
  }

  private static String fieldName(String key, String prefix, String failure) {
    if (!key.startsWith(prefix + "/")) {
      throw ApiErrors.badRequest(failure);
    }
    return key.substring(prefix.length() + 1);
  }

  /// Removes the nulls from a new value: they mean deletion, and there is nothing to delete.
  private static Value withoutNulls(Value value) {
    return switch (value) {
      case ObjectValue object -> {
        Map<String, Value> kept = members(object);
        kept.values().removeIf(member -> member == NullValue.NULL);
        kept.replaceAll((name, member) -> withoutNulls(member));
        yield ObjectValue.of(kept);
      }
      case ListValue list -> MergePatch.mapItems(list, StrategicMergePatch::withoutNulls);
      default -> value;
    };
  }

  private static Value withoutDirectives(Value value) {
    return switch (value) {
      case ObjectValue object -> {
        Map<String, Value> kept = members(object);
        kept.values().removeIf(StrategicMergePatch::hasDirective);
        kept.replaceAll((name, member) -> withoutDirectives(member));
        yield ObjectValue.of(kept);
      }
      case ListValue list -> new ListValue(withoutDirectives(list.items()));
      default -> value;
    };
  }

  private static List<Value> withoutDirectives(List<Value> items) {
    List<Value> kept = new ArrayList<>();
    for (Value item : items) {
      if (!hasDirective(item)) {
        kept.add(withoutDirectives(item));
      }
    }
    return kept;
  }

  private static boolean hasDirective(Value value) {
    return value instanceof ObjectValue object && object.has(DIRECTIVE);
  }

  private static Map<String, Value> members(ObjectValue object) {
    Map<String, Value> members = LinkedHashMap.newLinkedHashMap(object.size());
    for (int i = 0; i < object.size(); i++) {
      members.put(object.nameAt(i), object.valueAt(i));
    }
    return members;
  }
}
