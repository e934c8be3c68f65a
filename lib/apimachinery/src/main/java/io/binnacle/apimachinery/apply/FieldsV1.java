package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes field sets as `metav1.FieldsV1`: a JSON tree whose keys are steps. A field
/// is in the set if it has no keys below it, or the key `.`.
public final class FieldsV1 {
  private static final String SELF = ".";

  private FieldsV1() {}

  public static ObjectValue encode(FieldSet set) {
    if (set.branches().isEmpty()) {
      return ObjectValue.empty();
    }
    ObjectValue.Builder tree = ObjectValue.builder(set.branches().size() + 1);
    if (set.hasSelf()) {
      tree.append(SELF, ObjectValue.empty());
    }
    for (FieldSet.Branch branch : set.branches()) {
      tree.append(branch.step().encode(), encode(branch.fields()));
    }
    return tree.build();
  }

  /// @throws MalformedFieldsException if the tree is malformed
  public static FieldSet decode(ObjectValue tree) throws MalformedFieldsException {
    return decode("", tree).withoutSelf();
  }

  private static FieldSet decode(String key, Value value) throws MalformedFieldsException {
    if (Values.isBlank(value)) {
      return FieldSet.SELF;
    }
    if (!(value instanceof ObjectValue tree)) {
      throw new MalformedFieldsException("the value of " + key + " must be an object");
    }
    boolean hasSelf = false;
    List<FieldSet.Branch> branches = new ArrayList<>(tree.size());
    for (int i = 0; i < tree.size(); i++) {
      String name = tree.nameAt(i);
      if (name.equals(SELF)) {
        hasSelf = true;
        continue;
      }
      Optional<Step> step = StepCache.decode(name);
      if (step.isPresent()) {
        branches.add(new FieldSet.Branch(step.get(), decode(name, tree.valueAt(i))));
      }
    }
    return FieldSet.of(hasSelf || branches.isEmpty(), branches);
  }
}
