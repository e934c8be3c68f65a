package io.binnacle.embedded;

import java.io.Serializable;
import java.time.Duration;

/// A rule that makes requests fail or wait.
///
/// @param requests the requests that it applies to
/// @param effect what happens to them
/// @param times after how many of these requests the rule ends; [Integer#MAX_VALUE] for never
public record Fault(RequestMatch requests, Effect effect, int times) implements Serializable {
  public Fault {
    if (times < 1) {
      throw new IllegalArgumentException("times: " + times + ": must be 1 or more");
    }
    boolean isOfWatches =
        effect instanceof Effect.DropWatch
            || effect instanceof Effect.DelayEvents
            || effect instanceof Effect.ExpireWatch;
    if (isOfWatches && !requests.mayWatch()) {
      throw new IllegalArgumentException(
          "verb: " + requests.verb() + ": must be watch, since only watches have events");
    }
  }

  /// A rule without an end.
  public static Fault always(RequestMatch requests, Effect effect) {
    return new Fault(requests, effect, Integer.MAX_VALUE);
  }

  /// What happens to a request.
  public sealed interface Effect extends Serializable {
    /// Answers with an error, for example 409, 429 or 500, and does nothing.
    record Refuse(int status) implements Effect {
      public Refuse {
        requireError(status);
      }
    }

    /// Does what the request asks for and then answers with an error, as when a response is lost.
    record FailAfterCommit(int status) implements Effect {
      public FailAfterCommit {
        requireError(status);
      }
    }

    /// Waits before the request is handled; for a call of a webhook, before it is sent.
    record Delay(Duration duration) implements Effect {}

    /// Ends a watch without an error after this many events.
    record DropWatch(int afterEvents) implements Effect {}

    /// Delivers each event of a watch later.
    record DelayEvents(Duration duration) implements Effect {}

    /// Ends a watch with the error 410 `Expired`, so that its client must list again.
    record ExpireWatch(int afterEvents) implements Effect {}
  }

  private static void requireError(int status) {
    if (status < 400 || status > 599) {
      throw new IllegalArgumentException("status: " + status + ": must be from 400 to 599");
    }
  }
}
