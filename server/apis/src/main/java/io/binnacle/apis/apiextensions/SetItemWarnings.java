package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Warns of sets of lists or objects in the schemas of CustomResourceDefinitions, after the other
/// warnings. Pure.
record SetItemWarnings(KindWarnings others) implements KindWarnings {
  @Override
  public void onCreate(ValidatedField object, WarningList warnings) {
    others.onCreate(object, warnings);
    addWarnings(object.object(), ObjectValue.empty(), warnings);
  }

  @Override
  public void onUpdate(ValidatedField object, ValidatedField old, WarningList warnings) {
    others.onUpdate(object, old, warnings);
    addWarnings(object.object(), old.object(), warnings);
  }

  private static void addWarnings(ObjectValue crd, ObjectValue old, WarningList warnings) {
    for (String type : List.of("array", "object")) {
      if (hasSetOf(type, crd) && !hasSetOf(type, old)) {
        warnings.add(
            "x-kubernetes-list-type: set for items of type \""
                + type
                + "\" is not supported by server-side apply or CEL validation rules");
      }
    }
  }

  private static boolean hasSetOf(String type, ObjectValue crd) {
    return SubSchemas.ofVersions(crd)
        .anyMatch(
            root ->
                SubSchemas.anyMatch(
                    root,
                    schema ->
                        schema.field("x-kubernetes-list-type").is("set")
                            && schema.field("items", "type").is(type)));
  }
}
