package io.binnacle.cluster.doctor;

import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import java.util.ArrayList;
import java.util.List;

/// Checks the health of the store and of its members.
final class StoreChecks {
  /// A healthy member under load is behind by the entries of a few batches.
  private static final long MAX_LAG_ENTRIES = 5_000;

  private static final String LAG_REMEDY =
      "check that server's disk latency, CPU and network; a new member catches up by itself";

  private StoreChecks() {}

  static List<Finding> of(
      StorageHealth health, List<StorageProblem> problems, Roster roster, boolean isReplicated) {
    List<Finding> findings = new ArrayList<>();
    List<Member> voters =
        roster.members().stream().filter(member -> member.role() != Member.Role.LEARNER).toList();
    QuorumRemedy remedy = new QuorumRemedy(roster.problems());
    if (!health.leader() && voters.size() > 1) {
      findings.add(noQuorum(health, voters, remedy));
    } else if (!health.leader() && isReplicated && voters.isEmpty()) {
      // A restarted member learns the members from its log, which it applies only under a leader.
      findings.add(
          Check.QUORUM.critical(
              health.message() + "; this member has not caught up since it started",
              remedy.forUnknownVoters()));
    } else if (isUnexplained(health, problems) && !roster.problems().containsKey(roster.self())) {
      findings.add(
          Check.STORE
              .critical(
                  health.message().isEmpty()
                      ? "the store rejects requests"
                      : "the store reports: " + health.message(),
                  "read this server's log; if the store is a database, check that it is reachable")
              .onServer(roster.self()));
    }
    problems.forEach(
        problem -> findings.add(finding(Check.STORE, problem).onServer(roster.self())));
    roster
        .problems()
        .forEach((name, problem) -> findings.add(finding(Check.MEMBER, problem).onServer(name)));
    for (Member member : roster.members()) {
      if (roster.problems().containsKey(member.id())) {
        continue;
      }
      if (!member.reachable()) {
        findings.add(unreachable(member, health.leader()));
      } else if (member.lag() > MAX_LAG_ENTRIES) {
        String message =
            "member %s is %d log entries behind the leader".formatted(member.id(), member.lag());
        findings.add(Check.LAG.warning(message, LAG_REMEDY).onServer(member.id()));
      }
    }
    roster.joining().stream()
        .filter(member -> !roster.problems().containsKey(member.id()))
        .forEach(member -> findings.add(joining(member)));
    if (voters.size() == 2) {
      findings.add(
          Check.QUORUM.info(
              "the cluster has two voters, so it stops if either fails", "add a third server"));
    }
    return findings;
  }

  /// Returns what the other servers must learn from this one: a difference between the members'
  /// data, for example, is known only to the member that compared them.
  static List<Finding> critical(List<StorageProblem> problems) {
    return problems.stream()
        .filter(StorageProblem::critical)
        .map(problem -> finding(Check.STORE, problem))
        .toList();
  }

  private static boolean isUnexplained(StorageHealth health, List<StorageProblem> problems) {
    boolean hasComplaint = !health.writable() || !health.message().isEmpty();
    return !health.readable()
        || (hasComplaint && problems.stream().noneMatch(StorageProblem::critical));
  }

  private static Finding finding(Check check, StorageProblem problem) {
    Severity severity = problem.critical() ? Severity.CRITICAL : Severity.WARNING;
    return check.finding(severity, problem.message(), problem.remedy()).about(problem.id());
  }

  private static Finding noQuorum(StorageHealth health, List<Member> voters, QuorumRemedy remedy) {
    long reachable = voters.stream().filter(Member::reachable).count();
    int needed = voters.size() / 2 + 1;
    return Check.QUORUM.critical(
        "%s: %d of %d voters are reachable, and %d are needed"
            .formatted(health.message(), reachable, voters.size(), needed),
        remedy.forVoters(voters));
  }

  private static Finding joining(Member member) {
    String message = "the join, promotion or removal of %s is unfinished".formatted(member.id());
    String remove = "run \"binnacle member remove %s\"".formatted(member.id());
    Finding finding =
        member.reachable()
            ? Check.MEMBER.warning(
                message,
                "wait while it catches up; otherwise run \"binnacle member promote %s\", or %s"
                    .formatted(member.id(), remove))
            : Check.MEMBER.warning(
                message + ", and it is unreachable at " + member.address(),
                "start it, join a new server under its name, or " + remove);
    return finding.onServer(member.id());
  }

  /// A removal needs a leader.
  private static Finding unreachable(Member member, boolean hasLeader) {
    String removal =
        "; if it is lost permanently, run \"binnacle member remove " + member.id() + "\"";
    return Check.MEMBER
        .warning(
            "member %s is unreachable at %s".formatted(member.id(), member.address()),
            "start it, or fix the network" + (hasLeader ? removal : ""))
        .onServer(member.id());
  }
}
