package io.binnacle.cli.command.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.command.CommandRun;
import io.binnacle.cluster.maintenance.MemberList;
import io.binnacle.json.Json;
import io.binnacle.process.ExitStatus;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberCommandsTest {

  @Test
  void aMemberThatCannotBeReachedIsNotShownAsLagging() throws Exception {
    String members =
        """
        {"members": [
          {"name": "a", "role": "leader", "address": "a:1", "appliedIndex": 9, "lag": 0,
           "reachable": true, "version": "1.2.3"},
          {"name": "b", "role": "follower", "address": "b:1", "appliedIndex": 0, "lag": 9,
           "reachable": false},
          {"name": "c", "role": "follower", "address": "c:1", "appliedIndex": 7, "lag": 2,
           "reachable": true}],
         "joining": [{"name": "d", "role": "joining", "address": "d:1", "reachable": false}]}
        """;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    MemberCommands.print(
        Json.read(members.getBytes(UTF_8), MemberList.class),
        new PrintStream(printed, true, UTF_8));
    assertThat(printed.toString(UTF_8).lines().map(line -> line.replaceAll(" +", " ")))
        .containsExactly(
            "a leader a:1 9 0 1.2.3",
            "b follower b:1 - unreachable -",
            "c follower c:1 7 2 -",
            "d joining d:1 - unreachable -");
  }

  @Test
  void anUnknownFormatIsRejected(@TempDir Path folder) {
    CommandRun run = CommandRun.of(folder, "member", "list", "-o", "yaml");
    assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
    assertThat(run.err()).contains("--output: \"yaml\" is not a valid format; use text or json");
  }
}
