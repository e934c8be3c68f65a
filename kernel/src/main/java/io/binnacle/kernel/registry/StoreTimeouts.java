package io.binnacle.kernel.registry;

import io.binnacle.spi.storage.Deadline;
import java.time.Duration;

/// The longest times that a request waits for the store, however long its client would wait: after
/// some seconds the client gets an error and can try another server.
public final class StoreTimeouts {
  private static final Duration READ = Duration.ofSeconds(5);
  private static final Duration COMMIT = Duration.ofSeconds(10);

  /// Upstream's timeout for a resourceVersion that another server returned and this one has not
  /// seen.
  private static final Duration VERSION = Duration.ofSeconds(3);

  private StoreTimeouts() {}

  /// Returns the deadline of a consistent read, which needs a quorum.
  public static Deadline forRead(Deadline requested) {
    return earlier(requested, READ);
  }

  /// Returns the deadline of a commit. A commit that was proposed before the deadline may still be
  /// applied after it: the store then reports `INDETERMINATE`, not `TIMEOUT`.
  public static Deadline forCommit(Deadline requested) {
    return earlier(requested, COMMIT);
  }

  /// Returns the deadline for waiting until a revision has reached this server's cache.
  static Deadline forVersion(Deadline requested) {
    return earlier(requested, VERSION);
  }

  private static Deadline earlier(Deadline requested, Duration limit) {
    return requested.remaining().compareTo(limit) <= 0 ? requested : Deadline.after(limit);
  }
}
