package io.binnacle.cluster.formation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterStateFileTest {
  @TempDir private Path data;

  @Test
  void theFileOfRelease070IsRead() throws IOException {
    Files.writeString(
        data.resolve("cluster-state.json"),
        """
        {"id":"66977f5c-ff09-41fa-a0d9-5f39a32be2ab",
         "origin":{"createdMillis":1799183462945,"inheritedRevision":272,"firstRevision":319581683620,
           "isUnknown":false,"supersedes":"7d0b5c9e"},
         "hasQuorum":true,"revision":319581683700,
         "members":{"b":{"peerAddress":"b:2380","voter":true,"reachable":true,"machine":{"api":"b:6443",
           "volume":{"mountPoint":"/var/lib/binnacle/","path":"/store/"},"replacedMillis":1799183470000}}},
         "founders":["b-dc7efe8f"]}
        """);

    ClusterState state = new ClusterStateFile(data).read().orElseThrow();

    assertThat(state.origin())
        .isEqualTo(
            new ClusterState.Origin(
                1799183462945L, 272, 319581683620L, /* isUnknown= */ false, "7d0b5c9e"));
    assertThat(state.writesAfter(272)).isEqualTo(80);
    assertThat(state.machine("b"))
        .contains(
            new ClusterState.Machine(
                "b:6443", new DataVolume("/var/lib/binnacle/", "/store/"), 1799183470000L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{\"id\":", "[]", "{\"id\":\"x\"}"})
  void aDamagedFileCountsAsMissing(String text) throws IOException {
    Files.writeString(data.resolve("cluster-state.json"), text);

    assertThat(new ClusterStateFile(data).read()).isEmpty();
  }
}
