package io.binnacle.backend.raft.peer.replication;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/// Appends a leader's entries to this member's log, without losing their configurations.
///
/// Ratis first adopts the configurations among the entries. If the entries overwrite uncommitted
/// ones, it then forgets all configurations from that index on, including those that it has just
/// adopted. The member would count votes among outdated voters. So such entries are appended twice:
/// the second time, the log stays as it is, and the configurations are kept.
final class FollowerLog {
  private final RaftServer.Division division;

  FollowerLog(RaftServer.Division division) {
    this.division = division;
  }

  CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
      throws IOException {
    RaftServer server = division.getRaftServer();
    OptionalInt conflict = firstConflict(request.getEntriesList());
    if (conflict.isEmpty()) {
      return server.appendEntriesAsync(request);
    }
    // Ratis rejects entries that it has committed, so the commit index waits for the next call.
    AppendEntriesRequestProto uncommitted =
        request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build();
    CompletableFuture<AppendEntriesReplyProto> written = server.appendEntriesAsync(uncommitted);
    return written.thenCombine(
        server.appendEntriesAsync(skipEntries(uncommitted, conflict.getAsInt())),
        (reply, _) -> reply);
  }

  /// Returns the position of the first entry whose index has another term in the log.
  private OptionalInt firstConflict(List<LogEntryProto> entries) {
    for (int i = 0; i < entries.size(); i++) {
      TermIndex stored = division.getRaftLog().getTermIndex(entries.get(i).getIndex());
      if (stored == null) {
        break;
      }
      if (stored.getTerm() != entries.get(i).getTerm()) {
        return OptionalInt.of(i);
      }
    }
    return OptionalInt.empty();
  }

  /// Leaves out the entries that the log already had, since an earlier call may commit them.
  private static AppendEntriesRequestProto skipEntries(
      AppendEntriesRequestProto request, int count) {
    if (count == 0) {
      return request;
    }
    return request.toBuilder()
        .setPreviousLog(TermIndex.valueOf(request.getEntries(count - 1)).toProto())
        .clearEntries()
        .addAllEntries(request.getEntriesList().subList(count, request.getEntriesCount()))
        .build();
  }
}
