package io.binnacle.compatibility.cluster;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.compatibility.cluster.ServerClient.Answer;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Waits for a member to repair its damaged files, with no more help than systemd would give.
record SelfRepair(Cluster cluster, Server server) {
  private static final Duration REPAIRED_WITHIN = Duration.ofMinutes(5);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final String SCRUB = "/binnacle/scrub";
  private static final Pattern SCRUB_ID = Pattern.compile("\"id\":\"(\\w+)\"");
  private static final Pattern REACHABLE_VOTER =
      Pattern.compile("\"role\":\"(leader|follower)\"[^}]*\"reachable\":true");

  /// Returns when a scrub finds nothing, and all servers are voters without unrepaired files.
  ///
  /// @return how often the server has exited meanwhile
  int await() throws Exception {
    long deadline = System.nanoTime() + REPAIRED_WITHIN.toNanos();
    int exits = 0;
    for (Optional<String> problem = problem(); problem.isPresent(); problem = problem()) {
      assertThat(System.nanoTime() - deadline)
          .as("%s is not repaired: %s", server.name(), problem.get())
          .isNegative();
      if (server.endsWithin(PAUSE)) {
        server.restartAfterDamage();
        exits++;
      }
    }
    // They would fill the disk in a long run.
    server.deleteDamagedFiles();
    return exits;
  }

  private Optional<String> problem() throws Exception {
    if (server.awaitRefusal()) {
      return Optional.of(server.log());
    }
    Answer scrub = scrub();
    if (!scrub.body().contains("\"problems\":[]")) {
      return Optional.of("a scrub returns " + scrub);
    }
    return cluster.servers().stream().flatMap(each -> problemOf(each).stream()).findFirst();
  }

  private Answer scrub() throws Exception {
    Answer started = server.client().send("POST", SCRUB, "");
    Matcher id = SCRUB_ID.matcher(started.body());
    if (!id.find()) {
      return started;
    }
    String path = SCRUB + "/" + id.group(1);
    eventually(
        REPAIRED_WITHIN,
        () -> !server.client().send("GET", path, "").body().contains("\"finished\":false"));
    return server.client().send("GET", path, "");
  }

  private Optional<String> problemOf(Server member) {
    assertThat(member.alive() || member.equals(server))
        .as("%s survives the damage of %s", member.name(), server.name())
        .isTrue();
    Answer members = member.client().send("GET", "/binnacle/members", "");
    if (REACHABLE_VOTER.matcher(members.body()).results().count() != cluster.servers().size()
        || members.body().contains("\"reachable\":false")) {
      return Optional.of(member.name() + " lists " + members);
    }
    Answer doctor = member.client().send("GET", "/binnacle/doctor", "");
    if (!doctor.ok() || doctor.body().contains("\"store-files\",\"severity\":\"critical\"")) {
      return Optional.of(member.name() + " reports " + doctor);
    }
    Answer ready = member.client().send("GET", "/readyz", "");
    return ready.ok() ? Optional.empty() : Optional.of(member.name() + " is not ready: " + ready);
  }
}
