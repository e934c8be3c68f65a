package io.binnacle.backend.raft.peer.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemberListCodecTest {
  private static final List<Member> MEMBERS =
      List.of(
          new Member("a", "10.0.0.1:2380", Member.Role.LEADER, 12, 0),
          new Member("b", "10.0.0.2:2380", Member.Role.FOLLOWER, 0, 12, false));

  @Test
  void encodingRoundTrips() throws Exception {
    assertThat(MemberListCodec.decode(MemberListCodec.encode(MEMBERS))).isEqualTo(MEMBERS);
  }
}
