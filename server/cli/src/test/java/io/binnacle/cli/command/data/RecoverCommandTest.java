package io.binnacle.cli.command.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.command.CommandRun;
import io.binnacle.process.ExitStatus;
import io.binnacle.testing.ReservedPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What `recover` says and refuses, with two store-only nodes within this JVM.
@Timeout(120)
class RecoverCommandTest {
  @TempDir private Path folder;

  private String dataDir(String name) {
    return "--data-dir=" + folder.resolve(name);
  }

  private CommandRun recover(String name, String... flags) {
    List<String> words = new ArrayList<>(List.of("recover", dataDir(name)));
    words.addAll(List.of(flags));
    return CommandRun.of(folder, words.toArray(String[]::new));
  }

  private static void assertRefused(CommandRun run, int status, String message) {
    assertThat(run.err()).contains(message);
    assertThat(run.status()).isEqualTo(status);
  }

  @Test
  void itIsDoneOnceOnTheMemberThatWasLookedAt() throws Exception {
    int portOfA = ReservedPorts.next();
    try (StoreOnlyMember a = StoreOnlyMember.start(folder, "a", portOfA, "--init");
        StoreOnlyMember _ = a.addMember("b")) {
      assertRefused(recover("b"), ExitStatus.FAILURE, "in use by process");
    }

    String report = recover("b").out();
    assertThat(report)
        .containsPattern("member: +b\\R")
        .containsPattern("others: +a at 127.0.0.1:" + portOfA)
        .containsPattern("log: +term \\d+, index \\d+")
        .contains("Nothing was changed", "LOST", "the highest term");
    String confirm = "--confirm=" + report.substring(report.lastIndexOf(' ')).strip();

    assertRefused(
        CommandRun.of(folder, "migrate", dataDir("b"), "--to=h2"),
        ExitStatus.USAGE,
        "a cluster with other members (a)");
    assertRefused(
        recover("a", confirm), ExitStatus.USAGE, "is not the confirmation code for this member");
    assertRefused(
        recover("b", "--confirm="),
        ExitStatus.USAGE,
        "is not the confirmation code for this member");
    assertRefused(recover("b", confirm, "--revision-bump=0"), ExitStatus.USAGE, "at least");
    try (ServerSocket _ = new ServerSocket(portOfA, 0, InetAddress.getLoopbackAddress())) {
      assertRefused(
          recover("b", confirm), ExitStatus.FAILURE, "the member a appears to be running");
      assertThat(recover("b").out()).isEqualTo(report);
      assertThat(folder.resolve("b")).isDirectoryNotContaining("glob:**/{store.new,previous-*}");

      CommandRun done = recover("b", confirm, "--assume-stopped=a");
      assertThat(done.out()).as(done.err()).contains("RECOVERED: b is the only member");
    }

    assertThat(folder.resolve("b/entrance.json")).doesNotExist();
    assertRefused(recover("b", confirm), ExitStatus.USAGE, "has no other members");
  }
}
