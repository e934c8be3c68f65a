package io.binnacle.controllermanager;

import io.binnacle.apimachinery.cache.LogRateLimiter;
import io.binnacle.controllermanager.ControllerLease.State;
import io.binnacle.controllermanager.fence.Term;
import io.binnacle.controllermanager.fence.TermKey;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.time.ShutdownLogging;
import io.binnacle.spi.SpiException;
import io.binnacle.threads.TimerCoalescing;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Decides whether this server runs the controllers of a Lease.
///
/// In a cluster, the server that leads the store takes the Lease, so that another server takes over
/// as soon as the store has a new leader. Other programs, such as kube-controller-manager, can run
/// the controllers instead: the server releases the Lease to a program that asks for it, and takes
/// it back when that program has stopped.
///
/// A server that is paused cannot notice that it has lost the Lease. Therefore each holder begins a
/// [Term], after which the store rejects the writes of the previous holder's controllers.
final class LeaderElection {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

  /// The time that the former leader of the store has to notice that it no longer leads, and to
  /// stop its controllers.
  private static final Duration HANDOVER = Duration.ofMillis(1500);

  private final ControllerLease lease;
  private final TermKey termKey;
  private final StoreLeadership leadership;
  private final Consumer<Term> start;
  private final Runnable stop;
  private final WorkQueueMetrics metrics;
  private final ServerTime time;
  private final LogRateLimiter<String> warnings;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition termEnded;

  /// Present while the controllers run.
  private Optional<Term> term = Optional.empty();

  private final LeaseRenewalAge ownAge;

  /// When this server became the leader of the store.
  private long leaderSince;

  private boolean wasLeader;

  /// The last renewal of another holder, and the time since it was seen.
  private String seenRenewal = "";

  private final LeaseRenewalAge seenAge;

  /// @param start starts the controllers
  /// @param stop ends them, and returns when they have ended
  LeaderElection(
      ControllerLease lease,
      TermKey termKey,
      StoreLeadership leadership,
      Consumer<Term> start,
      Runnable stop,
      WorkQueueMetrics metrics,
      ServerTime time) {
    this.lease = lease;
    this.termKey = termKey;
    this.leadership = leadership;
    this.start = start;
    this.stop = stop;
    this.metrics = metrics;
    this.time = time;
    this.warnings = new LogRateLimiter<>(time::nanoTime);
    this.termEnded = time.idleCondition(lock);
    this.ownAge = new LeaseRenewalAge(lease.timing().renewal());
    this.seenAge = new LeaseRenewalAge(lease.timing().deadline());
  }

  /// Runs until interrupted; then ends the controllers and releases the Lease.
  void run() throws InterruptedException {
    metrics.setHeld(lease.name(), /* isHeld= */ false);
    try {
      while (true) {
        try {
          step();
        } catch (SpiException | RuntimeException e) {
          logFailure(e);
          endIfExpiring(time.nanoTime());
        }
        awaitNextStep();
      }
    } finally {
      if (term.isPresent()) {
        // The interrupt that ends the server must not interrupt the release.
        boolean interrupted = Thread.interrupted();
        end("the server is stopping");
        release();
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }

  /// Without a quorum each step fails, so warnings are limited.
  private void logFailure(Exception failure) {
    LOG.atLevel(warnings.tryAcquire(lease.name()) ? ShutdownLogging.failureLevel() : Level.DEBUG)
        .addKeyValue("lease", lease.name())
        .addKeyValue("cause", failure.toString())
        .log("cannot read or write a controller Lease; retrying");
  }

  /// Waits for the next tick, or until a rejected write ends the term.
  @SuppressWarnings("WaitNotInLoop") // An early step does no harm.
  private void awaitNextStep() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      if (!isDeposed()) {
        termEnded.awaitNanos(TimerCoalescing.align(TimerCoalescing.TICK).toNanos());
      }
    } finally {
      lock.unlock();
    }
  }

  private void wake() {
    lock.lock();
    try {
      termEnded.signal();
    } finally {
      lock.unlock();
    }
  }

  private boolean isDeposed() {
    return term.filter(Term::hasEnded).isPresent();
  }

  private void step() throws SpiException {
    if (isDeposed()) {
      end("this server is no longer the leader");
      // This server may not know the new leader yet, and must not take the Lease back at once.
      wasLeader = false;
    }
    long now = time.nanoTime();
    boolean isLeader = leadership.isLeader();
    if (isLeader && !wasLeader) {
      leaderSince = now;
    }
    wasLeader = isLeader;
    ownAge.noteCheck(now);
    if (term.isPresent()) {
      renewOrEnd(lease.read(), isLeader, now);
    } else if (isLeader) {
      State state = lease.read();
      if (mayTake(state, now)) {
        tryAcquire(state).ifPresent(begun -> begin(begun, now));
      }
    }
  }

  /// Takes the Lease and begins a term; empty if another server was faster.
  private Optional<Term> tryAcquire(State state) throws SpiException {
    Optional<TermKey.Reading> reading = termKey.readIfLeader();
    if (reading.isEmpty() || !lease.tryAcquire(state)) {
      return Optional.empty();
    }
    Optional<Term> begun = termKey.tryBegin(reading.get());
    // The controllers must see the last writes of the previous term, or they would repeat them.
    lease.catchUp();
    return begun;
  }

  private void begin(Term begun, long now) {
    term = Optional.of(begun);
    begun.onEnd(this::wake);
    ownAge.reset(now);
    metrics.setHeld(lease.name(), /* isHeld= */ true);
    LOG.atInfo().addKeyValue("lease", lease.name()).log("running the controllers of a Lease");
    start.accept(begun);
  }

  private void renewOrEnd(State state, boolean isLeader, long now) throws SpiException {
    if (!isLeader) {
      end("this server no longer leads the store");
    } else if (!lease.isOwn(state) && ownAge.reaches(HANDOVER, now)) {
      end("another holder has acquired the Lease");
    } else if (lease.isReserved(state)) {
      end("another process has requested the Lease");
      lease.release();
    } else if (ownAge.reaches(lease.timing().renewal(), now) && lease.renew(state)) {
      ownAge.reset(now);
    } else {
      // Not by a later reading of the clock, which a test may have advanced in the meantime.
      endIfExpiring(now);
    }
  }

  private void endIfExpiring(long now) {
    if (term.isPresent() && ownAge.reaches(lease.timing().deadline(), now)) {
      end("the Lease could not be renewed");
    }
  }

  private void end(String reason) {
    Term ending = term.orElseThrow();
    term = Optional.empty();
    // In this order, so that reconciliations in progress can finish if the term still holds.
    stop.run();
    ending.end();
    metrics.setHeld(lease.name(), /* isHeld= */ false);
    LOG.atInfo()
        .addKeyValue("lease", lease.name())
        .addKeyValue("reason", reason)
        .log("no longer running the controllers of a Lease");
  }

  private void release() {
    try {
      lease.release();
    } catch (SpiException e) {
      LOG.atDebug()
          .addKeyValue("lease", lease.name())
          .addKeyValue("cause", e.getMessage())
          .log("cannot release a Lease; it will expire");
    }
  }

  /// Whether this server, which leads the store, may take the Lease.
  private boolean mayTake(State state, long now) {
    if (!state.renewTime().equals(seenRenewal)) {
      seenRenewal = state.renewTime();
      seenAge.reset(now);
    }
    if (state.isHeldByServer()) {
      // That server may share this one's time, and so its standby.
      seenAge.noteCheck(now);
    }
    if (lease.isReserved(state) && !lease.isOwn(state)) {
      return false;
    }
    if (state.holder().isEmpty() || lease.isOwn(state)) {
      return true;
    }
    return (state.isHeldByServer() && leadership.choosesLeader())
        ? now - leaderSince >= HANDOVER.toNanos()
        : seenAge.reaches(lease.lifetimeOf(state), now);
  }
}
