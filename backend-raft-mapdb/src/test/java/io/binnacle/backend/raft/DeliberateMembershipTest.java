package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.backend.raft.peer.membership.MemberChange;
import io.binnacle.backend.raft.tls.TestNetwork;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The leader's own guards, for servers that join with a token or whose admission is outdated.
@Tag(Tier.FULL)
class DeliberateMembershipTest {
  @TempDir private Path directory;

  private Cluster threeWithoutC() throws Exception {
    Cluster cluster = new Cluster(directory, LogLimits.DEFAULT);
    cluster.begin("a");
    cluster.join("b", false);
    cluster.join("c", false);
    cluster.stop("c");
    return cluster;
  }

  @Test
  void noVoterIsAddedWhileAnotherIsDown() throws Exception {
    try (Cluster cluster = threeWithoutC();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Membership members = cluster.member("a").membership().orElseThrow();
      cluster.join("learner", true);
      assertThatThrownBy(() -> members.promote("learner"))
          .hasMessageContaining("no voter is added while another is down")
          .hasMessageEndingWith(": c");

      Future<RaftBackend> joined = threads.submit(() -> cluster.join("d", false));
      Polling.eventually(() -> members.joining().stream().anyMatch(Member::reachable));
      // Waits for the leader to finish with the request that has registered d.
      assertThatThrownBy(() -> members.promote("d")).hasMessageEndingWith(": c");
      assertThat(members.members()).extracting(Member::id).doesNotContain("d");

      members.remove("c");
      joined.get();
      assertThat(members.members()).extracting(Member::id).contains("d");
    }
  }

  @Test
  void aNamesakeAtAnotherAddressDoesNotEvictAMemberThatHasJustStopped() throws Exception {
    try (Cluster cluster = threeWithoutC()) {
      MemberChange namesake =
          new MemberChange.AddOrReplace(
              new MemberChange.Add(
                  "c-00000000", "c", "127.0.0.1:" + TestNetwork.freePort(), /* learner= */ false));

      assertThatThrownBy(() -> cluster.member("a").member().membership().change(namesake))
          .hasMessageContaining("may only be restarting");
      assertThat(cluster.member("a").membership().orElseThrow().members()).hasSize(3);
    }
  }
}
