package io.binnacle.kernel.server;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.spi.model.UserInfo;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Refuses requests that add data while memory is short, before their bodies are read. Reads,
/// deletions and small updates still work, so that users can free memory; so do Leases and the
/// server's own requests. Thread-safe.
///
/// @param next handles the other requests
/// @param memoryIsShort whether memory is short at the moment; called for each write
/// @param self the user for the server's own requests
record MemoryAwareDispatcher(OperationDispatcher next, BooleanSupplier memoryIsShort, UserInfo self)
    implements OperationDispatcher {
  private static final int RETRY_SECONDS = 1;

  /// The largest body of a small update, in bytes.
  private static final int SMALL_UPDATE_BYTES = 64 << 10;

  /// The API groups of reviews, whose objects are not stored.
  private static final Set<String> REVIEWS =
      Set.of("authentication.k8s.io", "authorization.k8s.io");

  @Override
  public Response dispatch(OperationRequest request) {
    if (addsData(request) && memoryIsShort.getAsBoolean() && !request.user().equals(self)) {
      throw ApiErrors.tooManyRequests(
          "the server is short of memory: delete objects, or start it with a larger Java heap"
              + " (-Xmx)",
          RETRY_SECONDS);
    }
    return next.dispatch(request);
  }

  private static boolean addsData(OperationRequest request) {
    return switch (request.verb()) {
      case Verb.CREATE ->
          request.subresource().isEmpty()
              && !request.resource().resource().equals("leases")
              && !REVIEWS.contains(request.resource().group());
      case Verb.UPDATE, Verb.PATCH ->
          request
              .headers()
              .first("content-length")
              .filter(MemoryAwareDispatcher::isLarge)
              .isPresent();
      case Verb.GET, Verb.LIST, Verb.WATCH, Verb.DELETE, Verb.DELETE_COLLECTION, Verb.NONE -> false;
    };
  }

  private static boolean isLarge(String length) {
    return length.length() > 9 || Integer.parseInt(length) > SMALL_UPDATE_BYTES;
  }
}
