package io.binnacle.kernel.exchange;

import io.binnacle.threads.RequestContext;
import java.util.Optional;
import java.util.function.Supplier;

/// Marks the server's own requests that create an object as a cluster has stored it: with its UID,
/// generation, timestamps and status, and without the usual admission. No client can ask for this,
/// because it is no part of a request.
public final class Restoration {
  private static final RequestContext.Key<Optional<Origin>> ACTIVE = new RequestContext.Key<>();

  /// Who has supplied the objects.
  public enum Origin {
    /// Whoever configures the server, and so its admission.
    CONFIGURATION,
    /// A user of the API, whom admission plugins may still refuse.
    CLIENT
  }

  private Restoration() {}

  /// Runs work whose create requests restore objects.
  public static <T> T during(Origin origin, Supplier<T> work) {
    return ACTIVE.with(Optional.of(origin)).call(work::get);
  }

  /// Returns empty unless the request of this thread restores an object.
  public static Optional<Origin> origin() {
    return ACTIVE.orElse(Optional.empty());
  }
}
