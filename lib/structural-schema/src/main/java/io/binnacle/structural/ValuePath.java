package io.binnacle.structural;

import java.util.Arrays;

/// The path from the root of an object to the value that is being checked. Its text is created only
/// when an error is reported. Confined to one thread.
final class ValuePath {
  /// How a path is written. The notations differ in entries of maps, and in a leading dot.
  enum Notation {
    /// `spec.labels[a].b[0]`, as `field.Path` in apimachinery.
    FIELD_PATH,
    /// `spec.labels.a.b[0]`, as unknown fields are reported.
    UNKNOWN_FIELD,
    /// `spec.labels.a.b[0]`, as in the messages of kube-openapi's validator, where an entry of a
    /// map at the root has a leading dot.
    OPEN_API
  }

  private static final int PROPERTY = -1;
  private static final int ENTRY = -2;

  private String[] names = new String[16];

  /// For each step of the path: the index of an item, or [#PROPERTY] or [#ENTRY] for a member.
  private int[] steps = new int[16];

  private int depth;

  int depth() {
    return depth;
  }

  /// Goes down to a member.
  ///
  /// @param isProperty whether the schema specifies it by name, and not by `additionalProperties`
  void enterMember(String name, boolean isProperty) {
    enter(name, isProperty ? PROPERTY : ENTRY);
  }

  void enterItem(int index) {
    enter("", index);
  }

  /// Goes back up to the enclosing value.
  void leave() {
    depth--;
  }

  private void enter(String name, int step) {
    if (depth == names.length) {
      names = Arrays.copyOf(names, depth * 2);
      steps = Arrays.copyOf(steps, depth * 2);
    }
    names[depth] = name;
    steps[depth++] = step;
  }

  String text(Notation notation) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < depth; i++) {
      if (steps[i] >= 0) {
        text.append('[').append(steps[i]).append(']');
      } else if (steps[i] == ENTRY && notation == Notation.FIELD_PATH) {
        text.append('[').append(names[i]).append(']');
      } else {
        boolean dot = steps[i] == ENTRY && notation == Notation.OPEN_API;
        text.append(text.isEmpty() && !dot ? "" : ".").append(names[i]);
      }
    }
    return text.toString();
  }

  /// Returns the path of a member of the current value.
  String text(Notation notation, String member) {
    enter(member, PROPERTY);
    String text = text(notation);
    leave();
    return text;
  }
}
