package io.binnacle.authz.cache;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader.Following;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.Decision;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// The watches that fill an authorizer's cache. Thread-safe.
public final class AuthorizerWatches {
  private static final int RETRY_SECONDS = 1;

  private final String authorizer;
  private final List<Following> watches = new CopyOnWriteArrayList<>();
  private volatile boolean hasLoaded;

  /// @param authorizer the authorizer's name in error messages
  public AuthorizerWatches(String authorizer) {
    this.authorizer = authorizer;
  }

  public void add(Following watch) {
    watches.add(watch);
  }

  /// Returns a decision from the cache. An incomplete cache can allow a request, since further
  /// objects only add permissions. One whose watch has failed cannot: it misses revocations.
  ///
  /// @throws SpiException if the cache is incomplete and does not allow the request
  public Decision decide(Supplier<Decision> fromCache) throws SpiException {
    // Read first: the cache may become complete right after it lacked an object.
    boolean hadLoaded = hasLoaded;
    boolean wasLoaded = isLoaded();
    if (wasLoaded && !hadLoaded && !watches.isEmpty()) {
      hasLoaded = true;
    }
    Decision decision = fromCache.get();
    if (!wasLoaded && (hadLoaded || !(decision instanceof Decision.Allow))) {
      throw notLoaded();
    }
    return decision;
  }

  /// @throws SpiException if the cache is incomplete
  public void requireLoaded() throws SpiException {
    if (!isLoaded()) {
      throw notLoaded();
    }
  }

  private boolean isLoaded() {
    for (Following watch : watches) {
      if (!watch.synced()) {
        return false;
      }
    }
    return true;
  }

  /// The server responds with the cause, a 503 that clients retry.
  private SpiException notLoaded() {
    String message = "the server is starting: the " + authorizer + " authorizer is still loading";
    return new SpiException(
        ErrorKind.UNAVAILABLE, "NOT_READY", message, ApiErrors.unavailable(message, RETRY_SECONDS));
  }

  public void close() {
    watches.forEach(Following::close);
  }
}
