package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The errors for failed preconditions, as upstream's store words them.
public final class PreconditionErrors {
  private PreconditionErrors() {}

  /// Returns the error for a stored object with another uid or resourceVersion than required.
  ///
  /// @param what `UID` or `ResourceVersion`
  public static ApiException failed(
      ResourceDefinition resource, ObjectKey key, String what, String expected, String actual) {
    return ApiErrors.conflict(
        resource.address(),
        key.name(),
        "StorageError: invalid object, Code: 4, Key: "
            + ObjectStore.keyOf(resource, key)
            + ", ResourceVersion: 0, AdditionalErrorMsg: "
            + difference(what, expected, actual));
  }

  /// Checks the preconditions for deleting a Namespace or a CustomResourceDefinition. Upstream
  /// checks these separately, with other messages than for other kinds.
  ///
  /// @throws ApiException 409 when the object has another uid or resourceVersion than required
  ///
  /// @param wording changes the message for a kind that words it differently
  public static void throwIfUnmet(
      ObjectValue object,
      GroupVersionResource resource,
      DeleteOptions options,
      UnaryOperator<String> wording) {
    throwIfDifferent(object, resource, "UID", options.uid(), Metadata.uid(object), wording);
    throwIfDifferent(
        object,
        resource,
        "ResourceVersion",
        options.resourceVersion(),
        Metadata.text(object, "resourceVersion"),
        wording);
  }

  private static void throwIfDifferent(
      ObjectValue object,
      GroupVersionResource resource,
      String what,
      Optional<String> expected,
      String actual,
      UnaryOperator<String> wording) {
    if (expected.isPresent() && !expected.get().equals(actual)) {
      throw ApiErrors.conflict(
          resource, Metadata.name(object), wording.apply(difference(what, expected.get(), actual)));
    }
  }

  public static String difference(String what, String expected, String actual) {
    return "Precondition failed: "
        + what
        + " in precondition: "
        + expected
        + ", "
        + what
        + " in object meta: "
        + actual;
  }
}
