package io.binnacle.cli.undelete;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;

/// A temporary reference to an owner whose kind no server has. The garbage collector leaves such an
/// object alone, so dependents can return before their owners. On a target, it tells that the
/// undeletion is unfinished.
final class Hold {
  private static final String UID = "00000000-0000-0000-0000-000000000000";
  private static final ObjectValue REFERENCE =
      ObjectValue.builder()
          .put("apiVersion", "binnacle.io/v1")
          .put("kind", "Undelete")
          .put("name", "unfinished")
          .put("uid", UID)
          .build();

  private Hold() {}

  static boolean isOn(ObjectValue object) {
    return references(object).contains(REFERENCE);
  }

  /// Returns the references of an object to its real owners.
  static List<ObjectValue> ownersOf(ObjectValue object) {
    return references(object).stream().filter(owner -> !owner.equals(REFERENCE)).toList();
  }

  static ObjectValue putOn(ObjectValue object) {
    List<Value> owners = new ArrayList<>(ownersOf(object));
    owners.add(REFERENCE);
    return object.withAt(new ListValue(owners), "metadata", "ownerReferences");
  }

  /// Returns a JSON patch for an object that is held, which fails if its references have moved.
  static ListValue removalFrom(ObjectValue object) {
    String path = "/metadata/ownerReferences/" + references(object).indexOf(REFERENCE);
    return ListValue.of(
        ObjectValue.builder()
            .put("op", "test")
            .put("path", path + "/uid")
            .put("value", UID)
            .build(),
        ObjectValue.builder().put("op", "remove").put("path", path).build());
  }

  private static List<ObjectValue> references(ObjectValue object) {
    return object.objects("metadata", "ownerReferences");
  }
}
