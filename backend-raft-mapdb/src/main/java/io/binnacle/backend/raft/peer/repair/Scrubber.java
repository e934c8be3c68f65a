package io.binnacle.backend.raft.peer.repair;

import io.binnacle.backend.raft.peer.apply.DiskSpaceGuard;
import io.binnacle.backend.raft.peer.apply.RatisStateMachine;
import io.binnacle.backend.raft.peer.log.FileBuffer;
import io.binnacle.backend.raft.peer.log.FileCorruption;
import io.binnacle.backend.raft.peer.log.FileProblems;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.ratis.RatisGate;
import io.binnacle.backend.raft.peer.status.RaftStatus;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the files of a running member on a thread of its own, and has them repaired. It looks at
/// the small files and for missing ones often, and reads all files on a schedule and on request.
/// Thread-safe.
public final class Scrubber {
  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
  private static final Duration QUICK_CHECK_INTERVAL = Duration.ofSeconds(5);
  private static final Duration REPAIR_INTERVAL = Duration.ofMillis(100);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final MemberFiles files;
  private final RatisStateMachine machine;
  private final RaftServer.Division division;
  private final RatisGate gate;
  private final RaftStatus status;
  private final DiskSpaceGuard space;
  private final ScrubSchedule schedule;
  private final BooleanSupplier hasCaughtUp;
  private final DataFileCheck data;
  private final OnlineRepair repair;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("raft-scrubber").unstarted(this::run);

  /// Confined to the scrubber's thread.
  private Deadline nextQuickCheck = Deadline.after(Duration.ZERO);

  public Scrubber(
      MemberFiles files,
      RatisStateMachine machine,
      RaftServer.Division division,
      RatisGate gate,
      OnlineRepair repair,
      DiskSpaceGuard space,
      ScrubSchedule schedule,
      BooleanSupplier hasCaughtUp) {
    this.files = files;
    this.machine = machine;
    this.division = division;
    this.gate = gate;
    this.status = new RaftStatus(division);
    this.repair = repair;
    this.space = space;
    this.schedule = schedule;
    this.hasCaughtUp = hasCaughtUp;
    this.data = new DataFileCheck(machine, status, division, files.log());
  }

  /// Called when Ratis has opened the log.
  public void start() throws IOException {
    files.log().afterStart(status.flushIndex());
    thread.start();
  }

  /// Called when the member has rejoined, so that a quick check deletes its former files at once.
  public void endReplacement() {
    files.scrubRequests().wake();
  }

  /// Reads all files at full speed, and returns the damage.
  public List<FileProblem> scrub() throws StorageException {
    try {
      return files.scrubRequests().nextPass().get().stream()
          .map(
              found ->
                  new FileProblem(found.file().toString(), found.damage(), /* repaired= */ false))
          .toList();
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new StorageException(
          cause instanceof IOException
              ? StorageException.Code.CORRUPT
              : StorageException.Code.CLOSED,
          "cannot check the files: " + cause.getMessage(),
          cause);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(StorageException.Code.TIMEOUT, "the wait was interrupted", e);
    }
  }

  private void run() {
    try {
      while (true) {
        files
            .scrubRequests()
            .pause(repair.isPending() ? REPAIR_INTERVAL : schedule.untilDue(QUICK_CHECK_INTERVAL));
        checkAndRepair(files.scrubRequests().take());
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void checkAndRepair(Optional<CompletableFuture<List<FileCorruption>>> request)
      throws InterruptedException {
    FileProblems problems = files.reports().problems();
    boolean hadUnreadableValue = problems.takeUnreadableValue();
    Round round = new Round(request.isPresent());
    // The steps of a repair follow each other too closely to check before each of them.
    boolean isCheckDue = !repair.isPending() || request.isPresent() || nextQuickCheck.passed();
    try {
      if (isCheckDue) {
        round.checkQuickly();
      }
      if (request.isPresent() || (schedule.isDue() && !repair.isPending())) {
        schedule.endPass(round.attempt(round::readAll));
      }
      request.ifPresent(round::answer);
    } finally {
      request.ifPresent(
          waiting -> waiting.completeExceptionally(RevisionTimeline.closedException()));
    }
    if (hadUnreadableValue) {
      repair.checkLiveValues();
    }
    round.attempt(repair::advance);
    if (round.failure.isEmpty()) {
      if (isCheckDue) {
        problems.resolve(files.directory());
      }
    } else if (division.getRaftLog().isOpened()) {
      // Otherwise the member has failed, and reports why.
      problems.report(
          files.directory(),
          "cannot check or repair the files: " + round.failure.get() + "; retrying");
    }
  }

  private interface Step {
    void run() throws IOException, StorageException, InterruptedException;
  }

  /// The checks between two pauses. One that fails does not keep the others from running.
  private final class Round {
    private final boolean isRequested;
    private final Set<FileCorruption> found = new LinkedHashSet<>();
    private Optional<Exception> failure = Optional.empty();

    Round(boolean isRequested) {
      this.isRequested = isRequested;
    }

    /// @return whether the step has succeeded
    boolean attempt(Step step) throws InterruptedException {
      try {
        step.run();
        return true;
      } catch (StorageException e) {
        LOG.atDebug().setCause(e).log("the repair has to wait for a leader");
      } catch (IOException | RuntimeException e) {
        failure = Optional.of(e);
      }
      return false;
    }

    void checkQuickly() throws InterruptedException {
      attempt(() -> findLostOpenLog().ifPresent(found::add));
      attempt(() -> found.addAll(checkSmallFiles()));
      attempt(() -> data.findMissing().forEach(this::add));
      nextQuickCheck = Deadline.after(QUICK_CHECK_INTERVAL);
    }

    void readAll() throws IOException, InterruptedException {
      try (FileBuffer buffer = FileBuffer.direct(MemberIdentity.file(files.directory()))) {
        data.readAll(buffer, this::afterRead, this::add);
      }
      restoreSpareCopy();
    }

    private void afterRead(long bytes) throws InterruptedException {
      Duration pause = schedule.countRead(bytes);
      files.scrubRequests().pause(isRequested || repair.isPending() ? Duration.ZERO : pause);
      if (nextQuickCheck.passed()) {
        checkQuickly();
      }
    }

    private void add(DataFileDamage damaged) {
      found.add(damaged.damage());
      repair.begin(damaged);
    }

    void answer(CompletableFuture<List<FileCorruption>> request) {
      if (found.isEmpty() && failure.isPresent()) {
        request.completeExceptionally(failure.get());
      } else {
        request.complete(List.copyOf(found));
      }
    }
  }

  /// A leader's snapshot, and a repair at startup, leave only one copy of the data.
  private void restoreSpareCopy() throws IOException {
    if (!machine.files().hasSpareCopy() && !space.isLow(/* furtherSnapshots= */ 1)) {
      machine.snapshot();
    }
  }

  private Optional<FileCorruption> findLostOpenLog() throws IOException {
    return files
        .log()
        .findLostFile()
        .map(
            file ->
                FileCorruption.recoverable(
                    file, "it was deleted, replaced or truncated while it was open"));
  }

  private List<FileCorruption> checkSmallFiles() throws IOException {
    List<FileCorruption> found = files.metadata().findDamage();
    if (!found.isEmpty()) {
      found.forEach(damage -> files.damaged().setAside(damage, "writing it again"));
      gate.withFixedTerm(files.metadata()::repair);
      found.forEach(files.damaged()::markRepaired);
    }
    if (hasCaughtUp.getAsBoolean()) {
      boolean hasRejoined = files.onCaughtUp(machine.store().registry());
      if (hasRejoined) {
        restoreSpareCopy();
      }
    }
    files.damaged().refresh();
    return found;
  }

  /// Stops, and saves the state if the files lack some of it. Called before Ratis closes, which
  /// waits for that snapshot.
  public void close() {
    files.scrubRequests().close();
    if (thread.getState() == Thread.State.NEW) {
      return;
    }
    try {
      thread.join(CLOSE_TIMEOUT);
      // Whoever deletes the whole store does not want it back.
      if (Files.exists(files.directory())) {
        findLostOpenLog()
            .ifPresent(
                lost -> files.damaged().setAside(lost, "saving its entries for the next start"));
        if (repair.isPending() || !data.hasFilesForStart()) {
          repair.saveState();
        }
      }
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot check the store's files before stopping");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
