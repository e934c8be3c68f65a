package io.binnacle.backend.raft.peer.log;

import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.FileProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes every failure to read or write one of a member's files to the log, to a metric, and to the
/// list that `binnacle doctor` shows. Thread-safe.
public final class FileProblems {
  private static final Logger LOG = LoggerFactory.getLogger(FileProblems.class);

  /// Many requests may fail on the same file.
  private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(10);

  /// How long a read failure is listed, since a check of the file may find nothing.
  private static final Duration LISTED_FOR = Duration.ofHours(1);

  private final Meters.Counter errors;
  private final Runnable requestScrub;
  private final Map<Path, String> unresolved = new ConcurrentSkipListMap<>();
  private final Map<Path, ReadFailure> readFailures = new ConcurrentSkipListMap<>();
  private final AtomicBoolean hasUnreadableValue = new AtomicBoolean();

  private record ReadFailure(String reason, Deadline quietUntil, Deadline listedUntil) {}

  /// @param meters creates metrics without a prefix
  public FileProblems(Meters meters, Runnable requestScrub) {
    this.errors = meters.counter("binnacle_storage_file_errors");
    this.requestScrub = requestScrub;
  }

  /// Reports a problem that lasts until [#resolve] is called.
  ///
  /// @param description says what happens next, or what to do
  public void report(Path file, String description) {
    errors.increment();
    if (!description.equals(unresolved.put(file, description))) {
      LOG.atError()
          .addKeyValue("file", file)
          .addKeyValue("problem", description)
          .log("a store file is damaged or unwritable; check the disk");
    }
  }

  public boolean isReported(Path file, String description) {
    return description.equals(unresolved.get(file));
  }

  public void resolve(Path file) {
    if (unresolved.remove(file) != null) {
      readFailures.remove(file);
      LOG.atInfo()
          .addKeyValue("file", file)
          .log("the problem with a file of the store is resolved");
    }
  }

  /// Reports a failed read, and lets the scrubber find out whether a file is damaged.
  public void readFailed(Path file, IOException cause) {
    errors.increment();
    ReadFailure last = readFailures.get(file);
    if (last == null || last.quietUntil().passed()) {
      String reason = String.valueOf(cause.getMessage());
      readFailures.put(
          file,
          new ReadFailure(reason, Deadline.after(REPEAT_INTERVAL), Deadline.after(LISTED_FOR)));
      LOG.atError()
          .addKeyValue("file", file)
          .addKeyValue("reason", reason)
          .log("cannot read a file of the store; checking all its files");
      requestScrub.run();
    }
  }

  /// The same for a value, of which the member may have no other copy while it runs.
  public void valueReadFailed(Path file, IOException cause) {
    // A cache may hold an old value for long after the repair has deleted its file.
    if (Files.notExists(file)) {
      errors.increment();
      return;
    }
    hasUnreadableValue.set(true);
    readFailed(file, cause);
  }

  /// Returns whether a value was unreadable since the last call.
  public boolean takeUnreadableValue() {
    return hasUnreadableValue.getAndSet(false);
  }

  /// Lists one problem for each file: the one that matters most.
  ///
  /// @param earlier damage that was set aside
  public List<FileProblem> list(List<FileProblem> earlier) {
    readFailures.values().removeIf(failure -> failure.listedUntil().passed());
    Map<String, FileProblem> byFile = new LinkedHashMap<>();
    Consumer<FileProblem> add = problem -> byFile.putIfAbsent(problem.file(), problem);
    unresolved.forEach(
        (file, text) -> add.accept(new FileProblem(file.toString(), text, /* repaired= */ false)));
    earlier.forEach(add);
    readFailures.forEach(
        (file, failure) ->
            add.accept(
                new FileProblem(
                    file.toString(),
                    "a read failed within the last hour: " + failure.reason() + "; check the disk",
                    /* repaired= */ true)));
    return List.copyOf(byFile.values());
  }
}
