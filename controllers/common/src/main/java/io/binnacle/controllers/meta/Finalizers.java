package io.binnacle.controllers.meta;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// The `metadata.finalizers` of objects, each of which delays the deletion of its object.
public final class Finalizers {
  private static final String[] PATH = {"metadata", "finalizers"};

  private Finalizers() {}

  public static boolean has(ObjectValue object, String finalizer) {
    return object.texts(PATH).contains(finalizer);
  }

  /// Returns the object with a finalizer; the same object if it has it already.
  public static ObjectValue with(ObjectValue object, String finalizer) {
    List<String> finalizers = new ArrayList<>(object.texts(PATH));
    if (finalizers.contains(finalizer)) {
      return object;
    }
    finalizers.add(finalizer);
    return object.withAt(new ListValue(FieldValues.listOf(finalizers)), PATH);
  }

  /// Returns the object without a finalizer; the same object if it does not have it.
  public static ObjectValue without(ObjectValue object, String finalizer) {
    List<String> finalizers = new ArrayList<>(object.texts(PATH));
    return finalizers.remove(finalizer)
        ? object.withAt(new ListValue(FieldValues.listOf(finalizers)), PATH)
        : object;
  }
}
