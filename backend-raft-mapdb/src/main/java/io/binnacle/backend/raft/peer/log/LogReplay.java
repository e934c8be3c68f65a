package io.binnacle.backend.raft.peer.log;

import io.binnacle.backend.raft.codec.LogEntryCodec;
import io.binnacle.backend.raft.machine.StoreStateMachine;
import io.binnacle.backend.raft.snapshot.SnapshotFile;
import io.binnacle.backend.raft.snapshot.SnapshotStore;
import io.binnacle.backend.raft.snapshot.SnapshotThrottle;
import io.binnacle.backend.raft.value.OpenValueFiles;
import io.binnacle.mvcc.EntryTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// Builds the state of a member from its newest snapshot and its log, without Ratis and without
/// changing a file. Used once, by one thread.
///
/// Applies the whole log, not only the entries that the member knew to be committed: a follower
/// learns of a commit later than the client whose write it was.
public final class LogReplay {
  /// A value that cannot be read fails its reader, and there is no member to stop.
  private final OpenValueFiles valueFiles = new OpenValueFiles((_, _) -> {});

  private final LogValueOffloader offloader;
  private StoreStateMachine machine;
  private long term;
  private long index = -1;

  private LogReplay(Path logDirectory) {
    offloader = new LogValueOffloader(logDirectory, LogLimits.DEFAULT, valueFiles);
    machine = new StoreStateMachine(StoreStateMachine.emptyState(), offloader::add);
  }

  /// Applies the entries up to the first one that is damaged or missing.
  public static LogReplay of(RaftLogVerifier verifier) throws IOException {
    LogReplay replay = new LogReplay(verifier.logDirectory());
    Optional<SnapshotFile> snapshot = verifier.newestIntactSnapshot();
    if (snapshot.isPresent()) {
      replay.load(snapshot.get());
    }
    try {
      for (LogFile file : verifier.remainingFiles()) {
        if (file.last().orElse(Long.MAX_VALUE) > replay.index) {
          Optional<LogFile.Tail> tail = verifier.tail().filter(found -> found.file().equals(file));
          file.readEntries(
              tail.map(LogFile.Tail::position).orElse(LogFile.HEADER_BYTES), replay::apply);
        }
      }
    } catch (UnreadableFileException e) {
      if (!verifier.hasFatalDamage()) {
        throw e;
      }
    }
    return replay;
  }

  private void load(SnapshotFile file) throws IOException {
    SnapshotStore.LoadedSnapshot loaded =
        SnapshotStore.load(file, SnapshotThrottle.none(), valueFiles, EntryTree.empty());
    machine = new StoreStateMachine(loaded.state(), offloader::add);
    term = loaded.term();
    index = loaded.index();
  }

  private void apply(LogEntryProto entry) throws IOException {
    // An earlier term is that of an entry which a leader's snapshot has overruled.
    if (entry.getIndex() != index + 1 || entry.getTerm() < term) {
      return;
    }
    term = entry.getTerm();
    index = entry.getIndex();
    if (entry.hasStateMachineLogEntry()) {
      byte[] operations = entry.getStateMachineLogEntry().getLogData().toByteArray();
      machine.apply(term, LogEntryCodec.decode(operations));
      offloader.applied(index);
      // Nobody reads the history, which could fill the heap.
      machine.timeline().compactTo(machine.timeline().newest().number());
    }
  }

  public StoreStateMachine machine() {
    return machine;
  }

  /// The term of the last entry.
  public long term() {
    return term;
  }

  /// The index of the last entry; -1 if there is none.
  public long index() {
    return index;
  }
}
