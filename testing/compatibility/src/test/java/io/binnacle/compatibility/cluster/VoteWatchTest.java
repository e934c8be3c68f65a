package io.binnacle.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Plants what a power failure may do to a server that does not force its votes to the disk.
class VoteWatchTest {
  private final Violations violations = new Violations();

  @TempDir Path data;

  private String member = "a-1";

  private void has(VoteWatch votes, long term, String candidate) throws IOException {
    Path current = Files.createDirectories(data.resolve("store/log/group/current"));
    Files.writeString(data.resolve("store/member"), member);
    Files.writeString(
        current.resolve("raft-meta"),
        "#a comment\nterm=" + term + "\nvotedFor=" + candidate + "\n");
    votes.look("a", data);
  }

  @Test
  void votesInNewTermsAreRight() throws Exception {
    try (VoteWatch votes = new VoteWatch(List.of(), violations)) {
      votes.look("a", data);
      has(votes, 1, "");
      has(votes, 1, "b");
      has(votes, 1, "b");
      has(votes, 2, "");
      has(votes, 2, "c");
    }
    assertThat(violations.all()).isEmpty();
  }

  @Test
  void aForgottenVoteIsSeen() throws Exception {
    try (VoteWatch votes = new VoteWatch(List.of(), violations)) {
      has(votes, 7, "b");
      has(votes, 7, "");
      has(votes, 8, "b");
      has(votes, 8, "c");
    }
    assertThat(violations.all())
        .containsExactly("a forgot its vote for b in term 7", "a forgot its vote for b in term 8");
  }

  @Test
  void aLostRenameIsSeen() throws Exception {
    try (VoteWatch votes = new VoteWatch(List.of(), violations)) {
      has(votes, 7, "b");
      has(votes, 6, "c");
    }
    assertThat(violations.all()).containsExactly("a went back from term 7 to 6, a rename is lost");
  }

  @Test
  void rejoinedServerHasNotVoted() throws Exception {
    try (VoteWatch votes = new VoteWatch(List.of(), violations)) {
      has(votes, 7, "b");
      member = "a-2";
      has(votes, 0, "");
      has(votes, 7, "c");
    }
    assertThat(violations.all()).isEmpty();
  }

  @Test
  void aRepairMayReplaceAVoteButNotFreeIt() throws Exception {
    try (VoteWatch votes = new VoteWatch(List.of(), violations)) {
      has(votes, 7, "b");
      for (String repaired : List.of("a", "")) {
        votes.suspend("a");
        has(votes, 3, "b");
        has(votes, 7, repaired);
        votes.resume("a", data);
        votes.look("a", data);
      }
    }
    assertThat(violations.all()).containsExactly("a forgot its vote for b in term 7");
  }
}
