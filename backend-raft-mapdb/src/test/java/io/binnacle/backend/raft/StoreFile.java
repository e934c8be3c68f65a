package io.binnacle.backend.raft;

import io.binnacle.backend.raft.peer.log.LogFile;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The kinds of files of a member that has two snapshots and several log files.
enum StoreFile {
  OPEN_LOG,
  /// After the newest snapshot.
  CLOSED_LOG,
  /// With the first entry after the newest snapshot.
  PARTLY_COVERED_LOG,
  COVERED_LOG,
  NEWEST_SNAPSHOT,
  COVERED_SNAPSHOT,
  TERM,
  CONFIGURATION,
  IDENTITY,
  METADATA,
  LAST_INDEX,
  PEERS;

  /// Whether the member has no second copy of what the file contains.
  boolean isOnlyCopy() {
    return this == OPEN_LOG || this == CLOSED_LOG || this == PARTLY_COVERED_LOG;
  }

  Path in(Path member) throws IOException {
    Path current =
        MemberIdentity.read(member).orElseThrow().groupDirectory(member).resolve("current");
    List<LogFile> log = LogFile.list(current);
    return switch (this) {
      case OPEN_LOG -> log.getLast().path();
      case CLOSED_LOG -> log.get(log.size() - 2).path();
      case PARTLY_COVERED_LOG -> log.get(coveredFiles(member, log)).path();
      case COVERED_LOG -> log.get(coveredFiles(member, log) - 1).path();
      case NEWEST_SNAPSHOT -> snapshots(member).getLast();
      case COVERED_SNAPSHOT -> snapshots(member).getFirst();
      case TERM -> current.resolve("raft-meta");
      case CONFIGURATION -> current.resolve("raft-meta.conf");
      case IDENTITY -> member.resolve("member");
      case METADATA -> member.resolve("metadata");
      case LAST_INDEX -> member.resolve("last-index");
      case PEERS -> member.resolve("peers");
    };
  }

  private static int coveredFiles(Path member, List<LogFile> log) {
    long covered =
        Long.parseLong(snapshots(member).getLast().toString().replaceAll(".*-|\\.mapdb", ""), 16);
    return (int) log.stream().filter(file -> file.last().orElse(Long.MAX_VALUE) <= covered).count();
  }

  static List<Path> snapshots(Path member) {
    return LiveFiles.find(member.resolve("log"), file -> file.toString().endsWith(".mapdb"));
  }
}
