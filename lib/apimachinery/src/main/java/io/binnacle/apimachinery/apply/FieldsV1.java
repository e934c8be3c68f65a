package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// Encodes and decodes field sets as `metav1.FieldsV1`: a JSON tree whose keys are path elements.
/// An element that is in the set and also has others below it contains the key `.`.
public final class FieldsV1 {
  private static final String SELF = ".";

  private FieldsV1() {}

  /// Encodes a field set.
  public static ObjectValue encode(FieldSet set) {
    return encode(set, /* isMember= */ false);
  }

  private static ObjectValue encode(FieldSet set, boolean isMember) {
    var members = set.members();
    ObjectValue.Builder tree = ObjectValue.builder(members.size() + set.parentCount() + 1);
    if (isMember) {
      tree.append(SELF, ObjectValue.empty());
    }
    int i = 0;
    int j = 0;
    while (i < members.size() || j < set.parentCount()) {
      int order;
      if (j >= set.parentCount()) {
        order = -1;
      } else if (i >= members.size()) {
        order = 1;
      } else {
        order = members.get(i).compareTo(set.parentAt(j));
      }
      if (order < 0) {
        tree.append(members.get(i).serialize(), ObjectValue.empty());
      } else {
        tree.append(set.parentAt(j).serialize(), encode(set.childAt(j), order == 0));
      }
      i += order <= 0 ? 1 : 0;
      j += order >= 0 ? 1 : 0;
    }
    return tree.build();
  }

  /// Decodes a field set.
  ///
  /// @throws MalformedFieldsException if the tree is malformed
  public static FieldSet decode(ObjectValue tree) throws MalformedFieldsException {
    FieldSet.Builder set = new FieldSet.Builder();
    for (int i = 0; i < tree.size(); i++) {
      if (tree.nameAt(i).equals(SELF)) {
        continue;
      }
      Optional<PathElement> element = PathElement.deserialize(tree.nameAt(i));
      if (element.isEmpty()) {
        continue;
      }
      Value below = tree.valueAt(i);
      ObjectValue subtree =
          switch (below) {
            case ObjectValue object -> object;
            case NullValue _ -> ObjectValue.empty();
            default ->
                throw new MalformedFieldsException(
                    "the value of " + tree.nameAt(i) + " must be an object");
          };
      FieldSet child = decode(subtree);
      if (child.isEmpty() || subtree.has(SELF)) {
        set.addMember(element.get());
      }
      set.addBelow(element.get(), child);
    }
    return set.build();
  }
}
