package io.binnacle.apis.warning;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;

/// Creates the warnings about deprecated annotations. Pure.
public final class AnnotationWarnings {
  public static final String BETA_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

  private AnnotationWarnings() {}

  public static void checkDeprecatedAnnotation(
      ValidatedField annotations, String key, String why, WarningList warnings) {
    if (annotations.entry(key).isPresent()) {
      warnings.add(annotations.entry(key).path() + ": " + why);
    }
  }
}
