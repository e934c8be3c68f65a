package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.spi.authorization.AccessRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Decides when a request is handled, and whether it is. Thread-safe.
public interface RequestLimiter {

  /// Waits until the request may be handled, or is refused.
  Entrance enter(Arrival arrival);

  /// A request that has arrived.
  ///
  /// @param access the verb, and the resource or path
  /// @param longestWait how long the request may wait for its turn
  /// @param fromServer whether a controller of this server makes the request. It waits as long as
  ///   necessary: a refusal would only make the controller repeat it
  /// @param isAbandoned whether the client has left, so that nobody would get the response
  record Arrival(
      AccessRequest access,
      Query query,
      Duration longestWait,
      boolean fromServer,
      BooleanSupplier isAbandoned) {
    private static final Set<String> READS = Set.of("get", "list", "head");

    /// Whether limits and metrics count it among the requests that read. A watch is not.
    public boolean isRead() {
      return READS.contains(access.verb());
    }
  }

  /// The decision about a request.
  ///
  /// @see Admitted
  /// @see Refused
  sealed interface Entrance {
    /// Headers for the response.
    List<Header> headers();
  }

  /// The request may be handled.
  ///
  /// @param seat to be closed when the response has ended
  record Admitted(Seat seat, List<Header> headers) implements Entrance {}

  /// The request must not be handled.
  ///
  /// @param retrySeconds after how many seconds the client should try again
  record Refused(int retrySeconds, List<Header> headers) implements Entrance {}

  /// The place of a request among those being handled.
  interface Seat extends AutoCloseable {
    /// Gives the place of a watch to others, since the watch has begun. May be called repeatedly.
    default void watchBegun() {}

    /// The response has ended. May be called repeatedly.
    @Override
    void close();
  }
}
