package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.SelectorRules;
import java.util.List;
import java.util.Set;

/// Validates the metadata in templates of PersistentVolumeClaims and ResourceClaims, which may only
/// set labels and annotations, as `ValidateTemplateObjectMeta` of Kubernetes does.
public final class TemplateMetadataRules {
  /// Fields that are pointers or slices in Go, and must be nil: zero or an empty list is an error
  /// too.
  private static final Set<String> NIL_FIELDS =
      Set.of("deletionGracePeriodSeconds", "ownerReferences", "finalizers", "managedFields");

  private static final List<String> META_FIELDS =
      List.of(
          "name",
          "generateName",
          "namespace",
          "selfLink",
          "uid",
          "resourceVersion",
          "generation",
          "creationTimestamp",
          "deletionTimestamp",
          "deletionGracePeriodSeconds",
          "ownerReferences",
          "finalizers",
          "managedFields");

  private TemplateMetadataRules() {}

  public static void check(ValidatedField metadata) {
    AnnotationRules.checkKeysAndSize(metadata.field("annotations"));
    SelectorRules.checkLabels(metadata.field("labels"));
    for (String name : META_FIELDS) {
      ValidatedField field = metadata.field(name);
      if (NIL_FIELDS.contains(name) ? field.isNotNil() : !field.isEmpty()) {
        String shown = name.equals("uid") ? "uID" : name; // As upstream spells it.
        metadata.field(shown).reportForbidden("cannot be set");
      }
    }
  }
}
