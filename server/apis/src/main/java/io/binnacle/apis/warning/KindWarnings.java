package io.binnacle.apis.warning;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;

/// Creates the warnings about objects of one kind. Pure.
@FunctionalInterface
public interface KindWarnings {
  KindWarnings NONE = (_, _) -> {};

  /// Returns warnings that are the same for a changed object as for a new one.
  static KindWarnings onCreateAndUpdate(KindWarnings creation) {
    return new KindWarnings() {
      @Override
      public void onCreate(ValidatedField object, WarningList warnings) {
        creation.onCreate(object, warnings);
      }

      @Override
      public void onUpdate(ValidatedField object, ValidatedField old, WarningList warnings) {
        creation.onCreate(object, warnings);
      }
    };
  }

  /// Adds the warnings about a new object.
  void onCreate(ValidatedField object, WarningList warnings);

  /// Adds the warnings about a changed object; most kinds have none.
  default void onUpdate(ValidatedField object, ValidatedField old, WarningList warnings) {}

  /// Adds the warnings about a changed status.
  default void onStatusUpdate(ValidatedField object, WarningList warnings) {}
}
