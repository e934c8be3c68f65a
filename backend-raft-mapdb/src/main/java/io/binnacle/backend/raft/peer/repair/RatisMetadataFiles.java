package io.binnacle.backend.raft.peer.repair;

import io.binnacle.backend.raft.peer.log.FileBuffer;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/// The files in which Ratis keeps a member's term and vote, and its configuration.
///
/// @param group the directory of the Raft group
record RatisMetadataFiles(Path group) {
  Path termFile() {
    return group.resolve("current").resolve("raft-meta");
  }

  Path configurationFile() {
    return termFile().resolveSibling("raft-meta.conf");
  }

  /// Returns empty unless the file has a term and a complete vote, which may be empty.
  Optional<Long> readTerm() throws IOException {
    String text = FileBuffer.readSmall(termFile()).map(ByteString::toStringUtf8).orElse("");
    try {
      Properties properties = new Properties();
      properties.load(new StringReader(text));
      long term = Long.parseLong(properties.getProperty("term", ""));
      return term >= 0 && properties.containsKey("votedFor") && text.endsWith("\n")
          ? Optional.of(term)
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// Returns a term file for a member that has forgotten its vote. A vote for itself keeps it from
  /// voting for a second candidate in that term.
  static ByteString spentVote(long term, String member) {
    return ByteString.copyFromUtf8("term=" + term + "\nvotedFor=" + member + "\n");
  }

  /// Returns empty unless the file lists members.
  Optional<LogEntryProto> readConfiguration() throws IOException {
    return FileBuffer.readSmall(configurationFile())
        .flatMap(RatisMetadataFiles::parseConfiguration);
  }

  static Optional<LogEntryProto> parseConfiguration(ByteString bytes) {
    try {
      return Optional.of(LogEntryProto.parseFrom(bytes))
          .filter(
              entry ->
                  entry.getConfigurationEntry().getPeersCount() > 0
                      && entry.getUnknownFields().asMap().isEmpty());
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }
}
