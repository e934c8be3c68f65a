package io.binnacle.apis.validation;

import io.binnacle.kernel.operation.DeleteOptions;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.PreconditionErrors;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;

/// The preconditions for deleting a Namespace or a CustomResourceDefinition. Upstream checks these
/// separately, with other messages than for other kinds.
public final class DeletionPreconditions {
  private DeletionPreconditions() {}

  /// Describes how an object has another uid or resourceVersion than required; empty if it has not.
  public static Optional<String> unmet(ObjectValue object, DeleteOptions options) {
    return difference("UID", options.uid(), Metadata.uid(object))
        .or(
            () ->
                difference(
                    "ResourceVersion",
                    options.resourceVersion(),
                    Metadata.text(object, "resourceVersion")));
  }

  private static Optional<String> difference(
      String what, Optional<String> required, String actual) {
    return required
        .filter(expected -> !expected.equals(actual))
        .map(expected -> PreconditionErrors.difference(what, expected, actual));
  }
}
