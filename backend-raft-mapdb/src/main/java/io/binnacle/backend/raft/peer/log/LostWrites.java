package io.binnacle.backend.raft.peer.log;

import io.binnacle.backend.raft.codec.LogEntryCodec;
import io.binnacle.backend.raft.machine.Operation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// Describes what a state lacks because its [LogReplay] ended at damage.
public final class LostWrites {
  private static final int MAX_KEYS = 50;

  private final long lastGood;
  private final Set<String> keys = new LinkedHashSet<>();
  private long last;
  private boolean hasMoreKeys;

  private LostWrites(long lastGood, long last) {
    this.lastGood = lastGood;
    this.last = last;
  }

  /// @param lastIndex an entry that the member is known to have had
  public static List<String> describe(RaftLogVerifier log, LogReplay replay, long lastIndex)
      throws IOException {
    LostWrites lost = new LostWrites(replay.index(), lastIndex);
    for (LogFile file : log.remainingFiles()) {
      try {
        if (file.last().orElse(Long.MAX_VALUE) > replay.index()) {
          file.scanEntries(lost::add);
        }
      } catch (UnreadableFileException e) {
        // It is among the verifier's findings.
      }
    }
    List<String> lines = new ArrayList<>();
    long revision = replay.machine().timeline().newest().number();
    lines.add(
        lost.last > lost.lastGood
            ? "all writes after revision %d: the log entries %d to %d"
                .formatted(revision, lost.lastGood + 1, lost.last)
            : "any writes after revision " + revision + ", though none are known");
    lost.keys.forEach(key -> lines.add("among them, a write to " + key));
    if (lost.hasMoreKeys) {
      lines.add("among them, writes to more keys");
    }
    return lines;
  }

  private void add(LogEntryProto entry) throws IOException {
    last = Math.max(last, entry.getIndex());
    if (entry.getIndex() <= lastGood || !entry.hasStateMachineLogEntry()) {
      return;
    }
    for (Operation operation :
        LogEntryCodec.decode(entry.getStateMachineLogEntry().getLogData().toByteArray())) {
      if (operation instanceof Operation.Write write) {
        write.changes().forEach(change -> add(change.key().utf8()));
      }
    }
  }

  private void add(String key) {
    if (keys.size() < MAX_KEYS) {
      keys.add(key);
    } else {
      hasMoreKeys |= !keys.contains(key);
    }
  }
}
