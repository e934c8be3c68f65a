package io.binnacle.apimachinery.patch;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.schema.JsonTypeName;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Applies JSON merge patches (RFC 7386).
public final class MergePatch {
  private MergePatch() {}

  /// Applies a patch and validates it as kube-apiserver does.
  ///
  /// @throws ApiException 400 if the patch is not an object
  public static ObjectValue apply(ObjectValue object, Value patch) {
    return switch (patch) {
      case ObjectValue changes -> merge(object, changes);
      case NullValue none -> throw ApiErrors.badRequest("Invalid JSON Patch");
      default ->
          throw ApiErrors.badRequest(
              "error decoding patch: json: cannot unmarshal "
                  + JsonTypeName.of(patch)
                  + " into Go value of type map[string]interface {}");
    };
  }

  /// Applies a patch as the Go library alone does, without kube-apiserver's own validation: a list
  /// replaces the object.
  ///
  /// @throws ApiException 400 if the patch is neither an object nor a list
  public static Value applyUnvalidated(ObjectValue object, Value patch) {
    return switch (patch) {
      case ObjectValue changes -> merge(object, changes);
      case ListValue list -> withoutNulls(list);
      default -> throw ApiErrors.badRequest("Invalid JSON Patch");
    };
  }

  /// Merges two objects. Sorts the members by name as the Go library does, since some error
  /// messages quote the result. Also like the library, keeps the nulls in a list that replaces an
  /// object.
  private static ObjectValue merge(ObjectValue object, ObjectValue changes) {
    SortedMap<String, Value> result = new TreeMap<>();
    for (int i = 0; i < object.size(); i++) {
      result.put(object.nameAt(i), object.valueAt(i));
    }
    for (int i = 0; i < changes.size(); i++) {
      String name = changes.nameAt(i);
      Value change = changes.valueAt(i);
      if (change == NullValue.NULL) {
        result.remove(name);
      } else if (result.get(name) instanceof ObjectValue inner
          && change instanceof ObjectValue innerChanges) {
        result.put(name, merge(inner, innerChanges));
      } else {
        result.put(name, result.get(name) instanceof ObjectValue ? change : withoutNulls(change));
      }
    }
    ObjectValue.Builder merged = ObjectValue.builder(result.size());
    result.forEach(merged::append);
    return merged.build();
  }

  private static Value withoutNulls(Value value) {
    return switch (value) {
      case ObjectValue object -> merge(ObjectValue.empty(), object);
      case ListValue list -> mapItems(list, MergePatch::withoutNulls);
      default -> value;
    };
  }

  /// Converts the items of a list. Uses a loop, since a stream needs ten times the stack and values
  /// can be a thousand levels deep.
  static ListValue mapItems(ListValue list, UnaryOperator<Value> change) {
    List<Value> items = new ArrayList<>(list.size());
    for (int i = 0; i < list.size(); i++) {
      items.add(change.apply(list.get(i)));
    }
    return new ListValue(items);
  }
}
