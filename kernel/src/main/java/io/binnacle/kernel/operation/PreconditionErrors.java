package io.binnacle.kernel.operation;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.ObjectKey;
import java.util.Set;

/// The errors for failed preconditions, as upstream's store words them.
public final class PreconditionErrors {
  private PreconditionErrors() {}

  /// Returns the error for a stored object with another uid or resourceVersion than required.
  ///
  /// @param what `UID` or `ResourceVersion`
  public static ApiException failed(
      Set<EngineOption> options,
      ResourceDefinition resource,
      ObjectKey key,
      String what,
      String expected,
      String actual) {
    String stored = ObjectStore.keyOf(resource, key);
    String shown =
        options.contains(EngineOption.SHOWS_RELATIVE_KEYS)
                && !resource.storage().bypassesWatchCache()
            ? stored.substring(StorageKeys.ROOT.length() - 1)
            : stored;
    return ApiErrors.conflict(
        resource.address(),
        key.name(),
        "StorageError: invalid object, Code: 4, Key: "
            + shown
            + ", ResourceVersion: 0, AdditionalErrorMsg: "
            + difference(what, expected, actual));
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
