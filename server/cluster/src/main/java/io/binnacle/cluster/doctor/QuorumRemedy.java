package io.binnacle.cluster.doctor;

import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.StorageProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Chooses the remedy for a lost quorum. Starting a member that has lost data cannot restore it.
///
/// @param problems why members are out, by their names
public record QuorumRemedy(Map<String, StorageProblem> problems) {
  /// The ID of the problem of a member whose server runs on an empty or a foreign data directory.
  public static final String OTHER_DIRECTORY = "other-directory";

  private static final String LAST_RESORT =
      "use \"binnacle recover\" only if a majority has lost its data";
  private static final String START_MEMBERS =
      "start the members that are down, or fix the network between them; if they have new addresses,"
          + " restart with --peer-addresses; "
          + LAST_RESORT;

  String forVoters(List<Member> voters) {
    int needed = voters.size() / 2 + 1;
    List<String> out = voters.stream().filter(voter -> !voter.reachable()).map(Member::id).toList();
    if (voters.size() - out.size() >= needed) {
      return "wait for the election; if it does not end, read the logs of the members";
    }
    List<String> intact =
        voters.stream()
            .filter(voter -> voter.reachable() || !hasLostData(voter.id()))
            .map(Member::id)
            .toList();
    if (intact.size() < needed) {
      return restoreDirectories()
          + "too few voters have intact data for a quorum; stop all servers, run \"binnacle recover\" on %s, and join the others again"
              .formatted(String.join(" or ", intact));
    }
    List<String> silent = out.stream().filter(name -> !problems.containsKey(name)).toList();
    if (silent.size() == out.size()) {
      return START_MEMBERS;
    }
    List<String> steps = new ArrayList<>();
    for (String name : out) {
      if (silent.contains(name)) {
        steps.add("start " + name + " or fix the network to it");
      } else if (!hasLostData(name)) {
        steps.add("fix the problem that " + name + " has reported");
      }
    }
    return restoreDirectories() + String.join("; ", steps) + "; " + LAST_RESORT;
  }

  /// For a member that has not read the list of the voters yet.
  String forUnknownVoters() {
    List<String> lost = problems.keySet().stream().filter(this::hasLostData).sorted().toList();
    return lost.isEmpty()
        ? START_MEMBERS
        : restoreDirectories()
            + "a quorum must form without %s, so start all other members; if they are too few, stop all servers and run \"binnacle recover\" on an intact one"
                .formatted(String.join(" and ", lost));
  }

  private boolean hasLostData(String name) {
    StorageProblem problem = problems.get(name);
    return problem != null
        && Set.of(StorageProblem.LOST_DATA, OTHER_DIRECTORY).contains(problem.id());
  }

  /// A mount can hide a member's data, which then is not lost.
  private String restoreDirectories() {
    List<String> names =
        problems.entrySet().stream()
            .filter(problem -> problem.getValue().id().equals(OTHER_DIRECTORY))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    return names.isEmpty()
        ? ""
        : "start %s on the data directories that they last used in this cluster, mounting or unmounting a volume if necessary; if those are lost, "
            .formatted(String.join(" and ", names));
  }
}
