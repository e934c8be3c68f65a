package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.cache.LruMap;
import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.operation.Verb;
import io.binnacle.threads.RequestContext;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/// Remembers who has sent the newest delete requests that this server has handled; stores keep no
/// users. Thread-safe.
public final class Deleters {
  private static final RequestContext.Key<String> USER = new RequestContext.Key<>();
  private static final int MAX_REMEMBERED = 1 << 15;
  private static final int MAX_NAME_LENGTH = 128;

  private final Map<Long, String> byRevision =
      Collections.synchronizedMap(new LruMap<>(MAX_REMEMBERED));

  /// Handles a request, whose writes [#written] then attributes to its user if it deletes.
  public static Response during(OperationRequest request, OperationDispatcher next) {
    if (request.verb() != Verb.DELETE && request.verb() != Verb.DELETE_COLLECTION) {
      return next.dispatch(request);
    }
    String user = request.user().name();
    // These are many, and DeletionActors can tell who has made them.
    boolean isRoutine = request.resource().resource().equals("pods") && user.startsWith("system:");
    return isRoutine
        ? next.dispatch(request)
        : USER.with(Excerpt.of(user, MAX_NAME_LENGTH)).call(() -> next.dispatch(request));
  }

  /// Takes the revision that the request of this thread has written.
  public void written(long revision) {
    String user = USER.get();
    if (user != null) {
      byRevision.put(revision, user);
    }
  }

  Optional<String> of(long revision) {
    return Optional.ofNullable(byRevision.get(revision));
  }
}
