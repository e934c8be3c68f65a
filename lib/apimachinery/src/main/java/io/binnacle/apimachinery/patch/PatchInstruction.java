package io.binnacle.apimachinery.patch;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// A member of an object in a strategic merge patch. Its key says what to do with its argument.
record PatchInstruction(Kind kind, String key, Value argument) {
  private static final String RETAIN_KEYS = "$retainKeys";
  private static final String SET_ORDER = "$setElementOrder";
  private static final String DELETE_FROM_LIST = "$deleteFromPrimitiveList";

  enum Kind {
    /// Removes all fields but the listed ones.
    RETAIN(0),
    /// Patches a list, and puts its items in the given order.
    ORDER(1),
    /// Removes scalars from a list.
    SUBTRACT(2),
    /// Sets, merges or removes a field.
    CHANGE(2);

    private final int phase;

    Kind(int phase) {
      this.phase = phase;
    }
  }

  /// Returns the instructions in the order in which they take effect.
  static List<PatchInstruction> allOf(ObjectValue patch) {
    return IntStream.range(0, patch.size())
        .mapToObj(
            i -> new PatchInstruction(kindOf(patch.nameAt(i)), patch.nameAt(i), patch.valueAt(i)))
        .sorted(Comparator.comparingInt(instruction -> instruction.kind.phase))
        .toList();
  }

  private static Kind kindOf(String key) {
    if (key.startsWith(SET_ORDER)) {
      return Kind.ORDER;
    }
    if (key.startsWith(DELETE_FROM_LIST)) {
      return Kind.SUBTRACT;
    }
    return key.equals(RETAIN_KEYS) ? Kind.RETAIN : Kind.CHANGE;
  }

  /// Returns whether an [Kind#ORDER] instruction of the patch carries out this one.
  boolean isPartOfOrder(ObjectValue patch) {
    return kind != Kind.RETAIN && patch.has(SET_ORDER + "/" + key);
  }

  /// Returns the name of the field that the instruction is about.
  String field() {
    return switch (kind) {
      case ORDER -> after(SET_ORDER + "/", "setElementOrder list");
      case SUBTRACT -> after(DELETE_FROM_LIST + "/", "primitive list");
      case RETAIN, CHANGE -> key;
    };
  }

  private String after(String prefix, String description) {
    if (!key.startsWith(prefix)) {
      throw ApiErrors.badRequest("invalid patch format of " + description);
    }
    return key.substring(prefix.length());
  }
}
