package io.binnacle.memory;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.threads.RequestContext;
import java.time.Duration;

/// What one request has reserved from the [MemoryBudget]. Code that is about to build something
/// whose size a client controls reserves it first:
///
/// ```java
/// RequestMemory.current().reserve(2L * stored.length());
/// ```
///
/// A request has two parts. Its *results* add up. Its *workspace* holds the object that it works on
/// at the moment, so it is only as large as the largest of them.
///
/// Never reserve after a commit: a 429 tells the client that nothing has happened. Thread-safe.
public final class RequestMemory implements AutoCloseable {
  private static final RequestContext.Key<RequestMemory> CURRENT = new RequestContext.Key<>();
  private static final int RETRY_SECONDS = 1;

  /// For work that no client has requested. Every reservation succeeds.
  public static final RequestMemory UNLIMITED = closed();

  private final MemoryBudget budget;
  private final String client;
  private final long allowance;
  private long results;
  private long workspace;

  /// Once set, nothing is counted any more: the server's own clients read a response after its
  /// request has ended.
  private volatile boolean isClosed;

  /// Releases the results that were reserved since it began.
  public interface Scope extends AutoCloseable {
    @Override
    void close();
  }

  RequestMemory(MemoryBudget budget, String client, long allowance) {
    this.budget = budget;
    this.client = client;
    this.allowance = allowance;
  }

  private static RequestMemory closed() {
    RequestMemory memory = new MemoryBudget(Long.MAX_VALUE, Duration.ZERO).open("", 0);
    memory.close();
    return memory;
  }

  /// Returns the memory of the request that this thread works for.
  public static RequestMemory current() {
    return CURRENT.orElse(UNLIMITED);
  }

  /// Does work for which this is the [#current] memory.
  public <T, X extends Throwable> T during(ScopedValue.CallableOp<T, X> work) throws X {
    return CURRENT.with(this).call(work);
  }

  /// Returns the most that this request can get.
  public long limit() {
    return budget.largestReservation();
  }

  /// Adds to the results. Waits for a moment if the budget is spent.
  ///
  /// @throws ApiException 429 if it is still spent then, or 413 if the request exceeds [#limit]
  public void reserve(long bytes) {
    require(bytes, 0, /* mayWait= */ true);
  }

  /// As [#reserve], without waiting: for memory that is in use already, and for threads that must
  /// not block.
  public void reserveAtOnce(long bytes) {
    require(bytes, 0, /* mayWait= */ false);
  }

  /// Adds to the results if the budget has room now.
  public boolean tryReserve(long bytes) {
    return isClosed || tryGrow(bytes, 0);
  }

  /// @throws ApiException 413 if not even an idle server could give the request this much more
  public synchronized void requirePossible(long bytes) {
    if (counted(results + workspace + bytes) > limit()) {
      throw tooLarge();
    }
  }

  /// Takes back a part of the results.
  public void release(long bytes) {
    tryReserve(-bytes);
  }

  /// Enlarges the workspace to at least this size.
  ///
  /// @throws ApiException as [#reserve] does
  void reserveWorkspace(long bytes, boolean mayWait) {
    require(0, bytes, mayWait);
  }

  /// Begins a part of the request whose results are garbage afterward, as is its workspace.
  public Scope scope() {
    if (isClosed) {
      return () -> {};
    }
    synchronized (this) {
      long resultsBefore = results;
      long workspaceBefore = workspace;
      return () -> shrinkTo(resultsBefore, workspaceBefore);
    }
  }

  private synchronized void shrinkTo(long mostResults, long mostWorkspace) {
    tryResize(Math.min(results, mostResults), Math.min(workspace, mostWorkspace));
  }

  /// Waits without this monitor, so that other threads of the request can release memory.
  private void require(long moreResults, long leastWorkspace, boolean mayWait) {
    if (isClosed || tryGrow(moreResults, leastWorkspace)) {
      return;
    }
    long since = System.nanoTime();
    while (true) {
      // Read before the attempt, so that a release right after it ends the wait.
      long releases = budget.releases();
      synchronized (this) {
        if (tryGrow(moreResults, leastWorkspace)) {
          return;
        }
        requirePossible(moreResults + Math.max(0, leastWorkspace - workspace));
      }
      if (!mayWait || !budget.awaitRelease(releases, since)) {
        budget.countRejection();
        throw ApiErrors.tooManyRequests(
            "the server has no memory for this request at the moment; try again later",
            RETRY_SECONDS);
      }
    }
  }

  /// Returns the error for a request that no amount of waiting helps.
  ApiException tooLarge() {
    budget.countRejection();
    return ApiErrors.tooLarge(
        "the request needs more than the "
            + (limit() >> 20)
            + " MiB of memory that one request may use; send or request less data, or start the"
            + " server with a larger Java heap (-Xmx)");
  }

  private synchronized boolean tryGrow(long moreResults, long leastWorkspace) {
    return tryResize(results + moreResults, Math.max(workspace, leastWorkspace));
  }

  /// Takes the budget's monitor, which all requests share, only beyond the allowance.
  private boolean tryResize(long newResults, long newWorkspace) {
    if (isClosed) {
      return true;
    }
    long change = counted(newResults + newWorkspace) - counted(results + workspace);
    if (change != 0 && !budget.tryAdd(client, change)) {
      return false;
    }
    results = newResults;
    workspace = newWorkspace;
    return true;
  }

  private long counted(long bytes) {
    return Math.max(0, bytes - allowance);
  }

  /// Releases everything. May be called again.
  @Override
  public synchronized void close() {
    shrinkTo(0, 0);
    isClosed = true;
  }
}
