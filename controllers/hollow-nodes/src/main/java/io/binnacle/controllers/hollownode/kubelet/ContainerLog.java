package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.kinds.localprocess.LocalProcess;
import io.binnacle.kinds.localprocess.ProcessLog;
import io.binnacle.kinds.localprocess.ProcessLog.Line;
import io.binnacle.views.core.v1.ContainerState;
import java.time.Instant;
import java.util.Optional;

/// The log of one run of a container. Its lines are numbered from the start of the run.
sealed interface ContainerLog permits SimulatedLog, ContainerLog.OfLocalProcess {

  /// Returns the log of the current run of a container, or of the one before.
  ///
  /// @param state `state` or `lastState` in the status of the container
  /// @return empty if there was no such run
  static Optional<ContainerLog> of(
      PodContainer container, ContainerState state, Processes processes) {
    String id = state.running().isPresent() ? container.id() : state.terminated().containerID();
    Optional<Instant> end = state.terminated().finishedAt();
    return state
        .running()
        .startedAt()
        .or(() -> state.terminated().startedAt())
        .map(
            start ->
                LocalProcess.isLocal(id)
                    ? new OfLocalProcess(processes.local().output(id), end)
                    : SimulatedLog.of(container, start, end, processes));
  }

  /// When the run has ended; empty if it goes on.
  Optional<Instant> end();

  /// Returns how many lines the run has written at a given time.
  long count(Instant now);

  /// Returns the number of the first line that is still kept, and not older than a time.
  long firstSince(Instant since);

  Line line(long index);

  /// The real output of a program.
  record OfLocalProcess(ProcessLog.Tail output, Optional<Instant> end) implements ContainerLog {
    @Override
    public long count(Instant now) {
      return output.dropped() + output.lines().size();
    }

    @Override
    public long firstSince(Instant since) {
      return output.dropped()
          + output.lines().stream().takeWhile(line -> line.time().isBefore(since)).count();
    }

    @Override
    public Line line(long index) {
      return output.lines().get((int) (index - output.dropped()));
    }
  }
}
